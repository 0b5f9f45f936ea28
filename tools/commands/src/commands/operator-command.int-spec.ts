import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { Ownership } from '@floodgate/local-platform/supervisor/ownership.js';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';

import { auditCommand } from './audit-command.js';
import type { Command } from './command.js';
import { codesCommand } from './codes-command.js';
import { paymentsCommand } from './payments-command.js';
import { reconcileCommand } from './reconcile-command.js';

/** The responses of the gateway, by the last part of the path. */
const responses: Record<string, [status: number, body: object]> = {};
/** The authorization header of the last request. */
let authorization: string | undefined;
const gateway = createServer((request, response) => {
  ({ authorization } = request.headers);
  request.resume();
  const [status, body] = responses[request.url!.split('/').at(-1)!] ?? [500, {}];
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
});
const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-operator-'));
const ownership = new Ownership(folder);
const codesFile = path.join(folder, 'codes.csv');
let url: string;

beforeAll(async () => {
  process.env['FLOODGATE_DATA'] = folder;
  await new Promise<void>((resolve) => gateway.listen(0, '127.0.0.1', resolve));
  url = `http://127.0.0.1:${(gateway.address() as AddressInfo).port}`;
  const server = { url, pid: null };
  const run = {
    gatewayUrl: url,
    supervisorPid: process.pid,
    services: [],
    redis: server,
    rabbitmq: server,
    postgres: server,
    jwtSecret: 'secret',
    sandboxPayment: { url, pid: 1, webhookSecret: 'x' },
  };
  writeFileSync(path.join(folder, 'run.json'), JSON.stringify(run));
  writeFileSync(codesFile, 'code\nA\n');
  ownership.acquire();
});
afterAll(async () => {
  delete process.env['FLOODGATE_DATA'];
  await new Promise((resolve) => gateway.close(resolve));
  rmSync(folder, { recursive: true });
});

async function run(command: Command, ...args: string[]): Promise<{ exit: number; notes: string[] }> {
  const notes: string[] = [];
  const { signal } = new AbortController();
  const exit = await command({ args, note: (line) => void notes.push(line), stop: signal, hurry: signal });
  return { exit, notes };
}

const audit = {
  saleId: 'S1',
  asOf: 'now',
  settling: 0,
  oversold: 0,
  lost: 0,
  duplicated: 0,
  unexplained: 0,
  items: [],
  redisEqualsPostgres: true,
  payments: { captured: 0, refunded: 0 },
  findings: [],
};
const reconciliation = { saleId: 'S1', asOf: 'now', settling: 0, mended: [], differences: [], more: 0 };
const settlement = {
  id: 'x',
  provider: 'sandbox',
  day: null,
  problem: null,
  payments: { there: 0, here: 0 },
  counts: {},
  differences: [],
  nextCursor: null,
};

describe('the exit codes of npm scripts, on which other programs rely', () => {
  it.each([
    [200, 'clean', 0],
    [200, 'broken', 1],
    [200, 'unknown', 1],
    [404, '', 1],
    [503, '', 1],
  ])('npm run audit, if the gateway answers %d %s: exit code %d', async (status, verdict, exit) => {
    responses['audit'] = [status, { ...audit, verdict }];
    const ended = await run(auditCommand, 'S1');
    expect(ended.exit).toBe(exit);
    if (status === 200) expect(ended.notes.at(-1)).toBe(`verdict: ${verdict}`);
  });

  it.each([
    [200, 0, 0],
    [200, 3, 1],
    [404, 0, 2],
    [503, 0, 2],
  ])('npm run reconcile, if the gateway answers %d with %d differences: exit code %d', async (status, more, exit) => {
    responses['reconciliation'] = [status, { ...reconciliation, more }];
    const ended = await run(reconcileCommand, 'S1', '--json');
    expect(ended.exit).toBe(exit);
    if (status === 200) expect(JSON.parse(ended.notes.at(-1)!)).toEqual({ ...reconciliation, more });
  });

  it.each([
    [200, 'equal', 0],
    [200, 'different', 1],
    [200, 'unknown', 2],
    [404, '', 2],
  ])('npm run payments -- reconcile, if the gateway answers %d %s: exit code %d', async (status, state, exit) => {
    responses['sandbox'] = [status, { ...settlement, state }];
    expect((await run(paymentsCommand, 'reconcile')).exit).toBe(exit);
  });

  it.each([
    [200, 0, 0],
    [200, 2, 1],
    [404, 0, 1],
  ])(
    'npm run codes -- import, if the gateway answers %d with %d invalid lines: exit code %d',
    async (status, invalid, exit) => {
      responses['S1'] = [200, { merchantId: 'm-1' }];
      responses['codes'] = [status, { received: 3, added: 3 - invalid, duplicates: 0, invalid, errors: [] }];
      const ended = await run(codesCommand, 'import', 'S1', 'S1-1', codesFile);
      expect(ended.exit).toBe(exit);
      if (status === 200) expect(ended.notes.at(-1)).toMatch(`3 received: ${3 - invalid} added, 0 duplicates`);
      const payload = authorization!.split('.')[1]!;
      expect(JSON.parse(Buffer.from(payload, 'base64url').toString())).toMatchObject({ sub: 'm-1' });
    },
  );

  it('npm run codes -- import uses the address and the token that its options name', async () => {
    const tokenFile = path.join(folder, 'token');
    writeFileSync(tokenFile, 'of.another.platform\n');
    responses['codes'] = [200, { received: 1, added: 1, duplicates: 0, invalid: 0, errors: [] }];
    const options = [`--url=${url}`, '--token-file', tokenFile];
    expect((await run(codesCommand, 'import', 'S1', 'S1-1', codesFile, ...options)).exit).toBe(0);
    expect(authorization).toBe('Bearer of.another.platform');
  });

  it('without a running platform: audit and payments throw an error, reconcile has exit code 2', async () => {
    ownership.release();
    try {
      await expect(run(auditCommand, 'S1')).rejects.toThrow('the platform is not up');
      expect((await run(reconcileCommand, 'S1')).exit).toBe(2);
      await expect(run(paymentsCommand, 'reconcile')).rejects.toThrow('the platform is not up');
    } finally {
      ownership.acquire();
    }
  });
});
