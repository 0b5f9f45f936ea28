import { once } from 'node:events';
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';

import { afterEach, describe, expect, it } from '@jest/globals';

import { playDuet } from '../duet/duet.js';
import { load, type LoadPlan } from './load.js';

let server: Server | null = null;
afterEach(() => {
  server?.closeAllConnections();
  server?.close();
});

async function plan(listener: RequestListener, changes: Partial<LoadPlan> = {}): Promise<LoadPlan> {
  server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const origin = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  return {
    origin,
    connections: 4,
    seconds: 0.3,
    perSecond: null,
    request: (nth) => `GET /${nth} HTTP/1.1\r\nhost: here\r\n\r\n`,
    signal: new AbortController().signal,
    ...changes,
  };
}

describe('load', () => {
  it.each([null, 100])(
    'gives both sides of a duet the same requests, also if one is slow (rate: %s)',
    async (perSecond) => {
      const urls = { fast: [] as string[], slow: [] as string[] };
      const shared = await plan(
        (request, response) => {
          const [, side, nth] = request.url!.split('/') as [string, keyof typeof urls, string];
          urls[side].push(nth);
          const respond = (): void => void response.writeHead(202, { 'content-length': 0 }).end();
          if (side === 'slow') setTimeout(respond, 10);
          else respond();
        },
        { perSecond, seconds: 0.1, responsesMin: 8 },
      );
      const [fast, slow] = await playDuet(
        ['fast', 'slow'],
        (side, duet) =>
          load({ ...shared, duet, request: (nth) => `GET /${side}/${nth} HTTP/1.1\r\nhost: here\r\n\r\n` }),
        shared.signal,
      );
      expect(urls.fast.length).toBeGreaterThan(0);
      expect(urls.slow.toSorted()).toEqual(urls.fast.toSorted());
      expect([fast!.answers.get(202), slow!.answers.get(202)]).toEqual([urls.fast.length, urls.fast.length]);
    },
  );

  it('sends one request at a time on each connection, and no request twice', async () => {
    const urls: string[] = [];
    const { answers, seconds } = await load(
      await plan((request, response) => {
        urls.push(request.url!);
        response.writeHead(urls.length % 2 === 0 ? 202 : 409, { 'content-length': 2 }).end('{}');
      }),
    );
    expect((answers.get(202) ?? 0) + (answers.get(409) ?? 0)).toBe(urls.length);
    expect(new Set(urls).size).toBe(urls.length);
    expect(seconds).toBeGreaterThan(0.25);
  });

  it('continues until there are enough answers', async () => {
    const { answers } = await load(
      await plan(
        (_, response) => {
          setTimeout(() => response.writeHead(202, { 'content-length': 2 }).end('{}'), 150);
        },
        { connections: 1, seconds: 1, responsesMin: 8 },
      ),
    );
    expect(answers.get(202)).toBeGreaterThanOrEqual(8);
  });

  it('in an open loop sends each request when it is due, and measures latency from that time', async () => {
    let requested = 0;
    const { answers, latencyMs, answerMs } = await load(
      await plan(
        (_, response) => {
          requested++;
          setTimeout(() => response.writeHead(202, { 'content-length': 2 }).end('{}'), 200);
        },
        { connections: 2, perSecond: 50, seconds: 0.2 },
      ),
    );
    expect([requested, answers.get(202)]).toEqual([10, 10]);
    // Two at a time, 200 ms each: the last of ten is due after 180 ms, and answered after a second.
    expect(latencyMs.p99).toBeGreaterThan(700);
    // This excludes the time that requests waited for a connection.
    expect(answerMs.p99).toBeLessThan(latencyMs.p99 - 300);
  });

  it('counts a broken connection as no response, and opens another', async () => {
    let requested = 0;
    const { answers } = await load(
      await plan(
        (request, response) => {
          if (++requested === 1) request.socket.destroy();
          else response.writeHead(202, { 'content-length': 2 }).end('{}');
        },
        { connections: 1, responsesMin: 2 },
      ),
    );
    expect(answers.get(0)).toBe(1);
    expect(answers.get(202)).toBe(requested - 1);
  });

  it('reads a response that arrives in pieces', async () => {
    const { answers } = await load(
      await plan(
        (_, response) => {
          response.socket!.write('HTTP/1.1 202 Accepted\r\ncontent-le');
          setImmediate(() => response.socket!.write('ngth: 4\r\n\r\nab'));
          setImmediate(() => setImmediate(() => response.socket!.end('cd')));
        },
        { connections: 1, perSecond: 5, seconds: 0.2 },
      ),
    );
    expect(answers.get(202)).toBe(1);
  });
});
