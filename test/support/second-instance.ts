import { readFileSync } from 'node:fs';
import { AppProcess } from '@floodgate/platform/testing';
import type { TestRun } from './platform.js';

/** Starts another instance of a platform's service, with the first one's settings and these changes. */
export function startSecondInstance(
  { services }: TestRun,
  name: string,
  changes: Record<string, string> = {},
): Promise<AppProcess> {
  const { pid } = services.find((service) => service.name === name)!;
  const settings = readFileSync(`/proc/${pid}/environ`, 'utf8').split('\0').filter(Boolean);
  return AppProcess.start(name, { ...Object.fromEntries(settings.map((one) => one.split(/=(.*)/s, 2))), ...changes });
}
