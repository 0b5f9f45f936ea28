import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { freePort } from '@floodgate/platform/ports';
import { loadToolsConfig, repositoryRoot } from '../../../tools/local-platform/src/config.js';
import { install } from '../../../tools/local-platform/src/infra/apt.js';
import { findBinary } from '../../../tools/local-platform/src/process/find-binary.js';
import { eventually } from '../eventually.js';

export interface Nginx {
  readonly url: string;
  /** The number of requests for each result of the cache: `HIT`, `MISS`, or `-` for a path that is never cached. */
  counts(): Record<string, number>;
  stop(): Promise<void>;
}

/** Starts the cache of deploy/nginx in front of a gateway. */
export const startNginx = (gatewayUrl: string): Promise<Nginx> =>
  startNginxWith(readFileSync(path.join(repositoryRoot(), 'deploy/nginx/floodgate.conf.template'), 'utf8'), {
    GATEWAY: new URL(gatewayUrl).host,
  });

/** Starts Debian's nginx. Its files are in a temporary folder. @param template its `http` part, which listens on `${PORT}` */
export async function startNginxWith(template: string, given: Record<string, string> = {}): Promise<Nginx> {
  const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-nginx-'));
  chmodSync(folder, 0o755);
  const inFolder = (name: string): string => path.join(folder, name);
  for (const name of ['cache', 'temp']) mkdirSync(inFolder(name), { mode: 0o777 });
  const program = await provideNginx(inFolder('apt.log'));
  const port = await freePort();
  const values: Record<string, string> = {
    ...given,
    PORT: `127.0.0.1:${port}`,
    CACHE_DIR: inFolder('cache'),
  };
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (name) => `${name}_temp_path ${inFolder('temp')}/${name};`,
  );
  writeFileSync(
    inFolder('nginx.conf'),
    `daemon off; pid ${inFolder('pid')}; error_log ${inFolder('error.log')}; worker_rlimit_nofile 8192;
    events { worker_connections 4096; }
    http {
      ${temporary.join(' ')}
      log_format cache '$upstream_cache_status';
      access_log ${inFolder('access.log')} cache;
      ${template.replaceAll(/\$\{(\w+)\}/g, (_, name: string) => values[name]!)}
    }`,
  );
  const child = spawn(program, ['-c', inFolder('nginx.conf'), '-e', inFolder('error.log')], { stdio: 'inherit' });
  const url = `http://127.0.0.1:${port}`;
  await eventually(async () => void (await fetch(`${url}/v1/time`)));
  return {
    url,
    counts: () => {
      const lines = readFileSync(inFolder('access.log'), 'utf8').trim().split('\n');
      return Object.fromEntries([...Map.groupBy(lines, (line) => line)].map(([word, all]) => [word, all.length]));
    },
    stop: async () => {
      child.kill('SIGQUIT');
      if (child.exitCode === null) await once(child, 'exit');
      rmSync(folder, { recursive: true });
    },
  };
}

async function provideNginx(logName: string): Promise<string> {
  const find = (): string | undefined => findBinary(`${loadToolsConfig().PATH}:/usr/sbin`, 'nginx');
  const found = find();
  if (found) return found;
  await install(['nginx-light'], logName);
  const installed = find();
  if (!installed) throw new Error('nginx is still missing, though apt-get installed its package');
  return installed;
}
