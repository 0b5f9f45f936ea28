import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { stringify } from 'yaml';

import type { ServerSpec } from '../process/supervised-process.js';

export interface MonitoringOptions {
  readonly binary: string;
  readonly port: number;
  /** For its configuration and its data. */
  readonly dataDir: string;
  readonly logFile: string;
  readonly env: Readonly<Record<string, string>>;
}

/** A Prometheus or an Alertmanager on 127.0.0.1. Both start in the same way. */
export function monitoringServer(
  name: string,
  options: MonitoringOptions,
  configuration: object,
  flags: readonly string[],
): ServerSpec {
  const { binary, port, dataDir, logFile, env } = options;
  const config = path.join(dataDir, `${name}.yaml`);
  const args = [`--config.file=${config}`, `--web.listen-address=127.0.0.1:${port}`, ...flags];
  return {
    name,
    launch: () => {
      mkdirSync(dataDir, { recursive: true, mode: 0o700 });
      writeFileSync(config, stringify(configuration), { mode: 0o600 });
      return Promise.resolve({ command: binary, args, env, logFile });
    },
    isReady: async () =>
      (await fetch(`http://127.0.0.1:${port}/-/ready`, { signal: AbortSignal.timeout(2_000) }).catch(() => null))
        ?.status === 200,
    ports: [port],
    readyWithinMs: 60_000,
    stopSignal: 'SIGTERM',
    stopWithinMs: 10_000,
  };
}
