/**
 * @seconds 15
 */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import path from 'node:path';
import { onlyHere } from '../../tools/local-platform/src/supervisor/reach.js';
import {
  serviceEnvironment,
  serviceNames,
  sandboxName,
  type AppName,
} from '../../tools/local-platform/src/supervisor/services.js';

/** A typical password from an example. */
const guessable = 'change-me-please';
const isSecret = (name: string, value: string): boolean =>
  /_(SECRET|KEYS?)$/.test(name) || /^(AMQP|DATABASE|REDIS|SMTP)_URL$/.test(name) || value.includes(guessable);

/** Takes the place of every server, in case a process does start. */
const noServer = createServer((socket) => socket.destroy());
beforeAll(() => once(noServer.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void noServer.close());

/** The environment that the supervisor gives an app, with values of `secret` for all secrets. */
function environment(app: AppName, secret: () => string): Record<string, string> {
  const drawn = new Proxy({}, { get: () => secret() }) as Parameters<typeof serviceEnvironment>[1]['secrets'];
  const { port } = noServer.address() as AddressInfo;
  const server = (scheme: string) => `${scheme}://floodgate:${secret()}@127.0.0.1:${port}`;
  const ports = {
    gateway: port,
    sandbox: port,
    internal: Object.fromEntries([...serviceNames, sandboxName].map((name) => [name, 0])) as Record<AppName, number>,
  };
  const urls = { redis: server('redis'), rabbitmq: server('amqp'), postgres: `${server('postgres')}/floodgate` };
  const env = serviceEnvironment(app, {
    urls,
    ports,
    secrets: drawn,
    namespace: 'production',
    stateDir: '/nowhere',
    mode: 'test',
    logLevel: 'fatal',
    reach: onlyHere,
  });
  return { ...env, NODE_ENV: 'production', DEV_LOGIN: 'false' };
}

/** Starts the built app, and waits for its end. */
function run(app: AppName, env: Record<string, string>): Promise<{ code: number; output: string }> {
  return new Promise((resolve) => {
    const main = path.resolve('dist', app, 'main.js');
    execFile(
      process.execPath,
      [main],
      { env: { PATH: process.env['PATH'], ...env }, timeout: 120_000 },
      (error, stdout, stderr) => {
        resolve({ code: typeof error?.code === 'number' ? error.code : error ? -1 : 0, output: stdout + stderr });
      },
    );
  });
}

describe('promise: in production no process starts with a secret that is easy to guess', () => {
  it.each<AppName>([...serviceNames, sandboxName])('%s', async (app) => {
    const env = environment(app, () => guessable);
    const { code, output } = await run(app, env);
    expect(code).toBe(1);
    for (const [name, value] of Object.entries(env)) if (isSecret(name, value)) expect(output).toContain(`  ${name}: `);
    expect(output).not.toContain(guessable);
    expect(output).toMatch(/^the configuration has \d+ problem\(s\):(\n {2}[A-Z_]+: .+)+\n$/); // and no stack trace
  });

  it('the gateway accepts random secrets, but refuses the development login', async () => {
    const { code, output } = await run('gateway', {
      ...environment('gateway', () => randomBytes(32).toString('base64url')),
      DEV_LOGIN: 'true',
    });
    expect([code, output]).toEqual([1, expect.stringContaining('1 problem(s):\n  DEV_LOGIN: ')]);
  });
});
