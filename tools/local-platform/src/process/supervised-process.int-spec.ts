import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { afterAll, afterEach, describe, expect, it } from '@jest/globals';

import { freePort } from '@floodgate/platform/ports';
import { eventually } from '../support/eventually.js';
import { greets } from './greeting.js';
import { identify } from './process-identity.js';
import { SupervisedProcess, type ServerSpec } from './supervised-process.js';

const dir = mkdtempSync(path.join(tmpdir(), 'floodgate-supervised-'));
const started: SupervisedProcess[] = [];
afterEach(async () => void (await Promise.all(started.splice(0).map((server) => server.stop()))));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

/** Starts a server that answers `pong`. `extra` is code that runs first. */
async function server(
  extra = '',
  changes: Partial<ServerSpec> = {},
): Promise<{ supervised: SupervisedProcess; events: string[]; logFile: string }> {
  const port = await freePort();
  const logFile = path.join(dir, `${port}.log`);
  const code = `${extra}; require('node:net').createServer((socket) => socket.on('error', () => {}).end('pong')).listen(${port}, '127.0.0.1')`;
  const events: string[] = [];
  const supervised = new SupervisedProcess(
    {
      name: 'fixture',
      launch: () => Promise.resolve({ command: process.execPath, args: ['-e', code], env: {}, logFile }),
      isReady: () => greets(port, 'ping', /pong/),
      readyWithinMs: 20_000,
      stopSignal: 'SIGTERM',
      stopWithinMs: 5_000,
      ...changes,
    },
    (event) => void events.push(event),
  );
  started.push(supervised);
  return { supervised, events, logFile };
}

describe('a supervised process', () => {
  it('has the pid of the server, and its own process group', async () => {
    const { supervised } = await server();
    await supervised.start();
    const fields = readFileSync(`/proc/${supervised.pid!}/stat`, 'utf8').split(') ')[1]!.split(' ');
    expect(readFileSync(`/proc/${supervised.pid!}/cmdline`, 'utf8').split('\0')[0]).toBe(process.execPath);
    expect([Number(fields[1]), Number(fields[2])]).toEqual([process.pid, supervised.pid]);
  });

  it('restarts at once after a SIGKILL, with the same port', async () => {
    const { supervised, events } = await server();
    await supervised.start();
    const before = supervised.pid!;
    process.kill(before, 'SIGKILL');
    await eventually(() => expect(supervised.lastPid).not.toBe(before));
    await supervised.untilReady();
    expect(events).toEqual(['started', 'died', 'restarted']);
  });

  it('is given up if it dies repeatedly before it was ready; the error contains the end of its log', async () => {
    const { supervised } = await server(`console.error('cannot read my configuration'); process.exit(3)`);
    await expect(supervised.start()).rejects.toThrow(
      /ended while it started \(exit 3\)[\s\S]*cannot read my configuration/,
    );
  });

  it('fails if its start makes no progress; the error names what was awaited, and contains the end of its log', async () => {
    const { supervised } = await server(`console.log('waiting for ever')`, {
      isReady: () => Promise.resolve(false),
      waitsFor: () => 'its database',
      readyWithinMs: 900,
    });
    await expect(supervised.start()).rejects.toThrow(
      /fixture made no progress for 0.9 s while the start waited for its database[\s\S]*waiting for ever/,
    );
  });

  it('may start for longer than its limit while it works', async () => {
    const working = 'for (const until = Date.now() + 2500; Date.now() < until; );';
    const { supervised, events } = await server(working, { readyWithinMs: 900 });
    await supervised.start();
    expect(events).toEqual(['started']);
  });

  it('is killed after a time limit if it ignores SIGTERM', async () => {
    const { supervised, events } = await server(`process.on('SIGTERM', () => {})`, { stopWithinMs: 300 });
    await supervised.start();
    const pid = supervised.pid!;
    await supervised.stop();
    expect(identify(pid)).toBeNull();
    expect(events).toEqual(['started', 'killed']);
  });

  it('ends its child processes when it dies', async () => {
    const { supervised, logFile } = await server(
      `console.log('helper', require('node:child_process').spawn('sleep', ['600'], { stdio: 'ignore' }).pid)`,
    );
    await supervised.start();
    const helper = Number(/helper (\d+)/.exec(readFileSync(logFile, 'utf8'))![1]);
    expect(identify(helper)).not.toBeNull();
    await supervised.stop();
    await eventually(() => expect(identify(helper)).toBeNull());
  });

  it('does not restart after it was stopped', async () => {
    const { supervised, events } = await server();
    await supervised.start();
    await supervised.stop();
    await supervised.stop();
    expect([supervised.pid, events]).toEqual([null, ['started']]);
  });
});
