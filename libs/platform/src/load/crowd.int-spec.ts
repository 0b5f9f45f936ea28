import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';

import { afterEach, describe, expect, it } from '@jest/globals';

import { neverStopping } from '../support/eventually.js';
import { Crowd } from './crowd.js';

let server: Server;
afterEach(() => void server.close());

async function crowdAt(next: () => number | [status: number, body: object]): Promise<Crowd> {
  server = createServer((_request, response) => {
    const given = next();
    const [status, body] = typeof given === 'number' ? [given, { code: `CODE_${given}` }] : given;
    response.writeHead(status, { 'retry-after': '0' }).end(JSON.stringify(body));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const origin = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  return new Crowd({ origin, id: 's', tokenOf: String, itemOf: () => 's-1' }, 2);
}

describe('a crowd', () => {
  it('retries after failures and rate limits, and counts only the failures as errors', async () => {
    const statuses = [503, 429, 503];
    const crowd = await crowdAt(() => statuses.pop() ?? 200);
    await crowd.enter(3, 6, neverStopping);
    expect(crowd.entered.toSorted((a, b) => a - b)).toEqual([3, 4, 5]);
    expect([...crowd.errors]).toEqual([['CODE_503', 2]]);
  });

  it('names the cause when an entry is refused', async () => {
    const crowd = await crowdAt(() => 403);
    await expect(crowd.enter(0, 100, neverStopping)).rejects.toThrow(/could not join the queue: 403 .*CODE_403/);
  });

  it('reserves with the tokens that it got in advance, and replaces one that has expired', async () => {
    const responses: [number, object][] = [
      [200, { token: 'old' }],
      [403, { code: 'ENTRY_TOKEN_INVALID' }],
      [200, { token: 'new' }],
      [202, {}],
    ];
    const crowd = await crowdAt(() => responses.shift()!);
    await crowd.takeEntryTokens(0, 1, neverStopping);
    await crowd.reserve(0, 1, neverStopping);
    expect([crowd.reserved, crowd.entered, responses]).toEqual([1, [0], []]);
  });

  it('stops retrying when it is told to', async () => {
    const stop = new AbortController();
    const crowd = await crowdAt(() => {
      stop.abort();
      return 503;
    });
    await crowd.enter(0, 100, stop.signal);
    expect([...crowd.responses]).toEqual([[503, 2]]);
  });
});
