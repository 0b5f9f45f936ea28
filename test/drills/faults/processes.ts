import { expect } from '@jest/globals';
import { eventually } from '../../support/eventually.js';
import type { Platform } from '../../support/platform.js';

/** The current process of a service. */
export const serviceOf = ({ run }: Platform, name: string) => run.services.find((service) => service.name === name)!;

/** Ends a service with a signal, and waits until the supervisor's replacement is ready. */
export async function restart(platform: Platform, name: string, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
  const { pid, internalUrl } = serviceOf(platform, name);
  process.kill(pid, signal);
  await eventually(
    async () => {
      expect([0, pid]).not.toContain(serviceOf(platform, name).pid);
      expect((await fetch(`${internalUrl}/readyz`)).status).toBe(200);
    },
    { timeoutMs: 90_000 },
  );
}
