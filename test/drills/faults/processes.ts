import { readFileSync } from 'node:fs';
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

/** Freezes a Postgres server with all its processes, because the supervisor would start a killed one again. */
export function freezePostgres(pid: number): () => void {
  process.kill(pid, 'SIGSTOP');
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean).map(Number);
  for (const child of children) process.kill(child, 'SIGSTOP');
  return () => [...children, pid].forEach((one) => process.kill(one, 'SIGCONT'));
}
