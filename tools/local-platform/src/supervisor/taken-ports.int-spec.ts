import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';

import { fakeApp } from '../support/fake-clone.js';
import { takeAfterChoice, type TakenPorts } from '../support/taken-ports.js';
import { Platform } from './platform.js';
import { sandboxName, serviceNames } from './services.js';

let dir: string;
let platform: Platform;
let taken: TakenPorts;
const notes: string[] = [];

beforeEach(() => {
  dir = mkdtempSync(path.join(tmpdir(), 'floodgate-taken-'));
  for (const app of ['gateway', sandboxName]) {
    mkdirSync(path.join(dir, app));
    writeFileSync(path.join(dir, app, 'main.js'), fakeApp);
  }
  platform = new Platform({
    stateDir: dir,
    logDir: path.join(dir, 'logs'),
    distDir: dir,
    without: serviceNames.filter((name) => name !== 'gateway'),
    // The fake apps connect to no server, so only Redis is started.
    externalUrls: { rabbitmq: 'amqp://127.0.0.1', postgres: 'postgres://127.0.0.1' },
    note: (line) => void notes.push(line),
  });
});
afterEach(async () => {
  taken.release();
  await platform.stop();
  rmSync(dir, { recursive: true, force: true });
});

describe('a platform starts on another port if one is taken between its choice and the start', () => {
  it.each([
    ['redis', 'answers like Redis', '+PONG\r\n'],
    ['gateway', 'stays silent', ''],
    ['gateway internal', 'answers like a ready service', 'HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n'],
  ])('the port of %s, by a program that %s', async (server, _, response) => {
    taken = takeAfterChoice([server], response);
    await platform.start();
    const { redis, gatewayUrl, services } = platform.run;
    const url = { redis: redis.url, gateway: gatewayUrl, 'gateway internal': services[0]!.internalUrl }[server]!;
    const { port } = new URL(url);
    expect(notes).toContain(
      `port ${taken.ports[server]!} is in use by another program: ${server} uses ${port} from now on`,
    );
    expect(readFileSync(path.join(dir, 'ports.json'), 'utf8')).toContain(`"${server}": ${port}`);
    expect((await fetch(`${gatewayUrl}/readyz`)).status).toBe(200);
  });
});
