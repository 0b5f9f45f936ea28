import { expect } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import http from 'node:http';
import { serviceNames } from '../../../tools/local-platform/src/supervisor/services.js';
import { Api } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import type { Platform } from '../../support/platform.js';
import { restart } from './processes.js';

/** How often each service is restarted. `DRILL_ROUNDS=20` restarts each of them twenty times. */
const rounds = Number(process.env['DRILL_ROUNDS'] ?? 1);
const buyersAtOnce = 4;
/** More units than the buyers can buy during the test. */
const units = 50_000 * rounds;
const patiently = { timeoutMs: 60_000 };
export const rollingRestartMs = 300_000 + rounds * 120_000;

interface HttpResponse {
  status: number;
  body: any;
}

/** Requests without a response. `refused`: connections that were refused, as expected while a gateway stops. `broken`: all others. */
interface Troubles {
  refused: number;
  broken: string[];
}

/** One buyer's keep-alive connection. A request without a response resolves to null, and is counted in `troubles`. */
class Connection {
  private readonly agent = new http.Agent({ keepAlive: true, maxSockets: 1 });

  constructor(
    private readonly baseUrl: string,
    private readonly troubles: Troubles,
  ) {}

  send(path: string, token: string, key: string, body: unknown): Promise<HttpResponse | null> {
    return new Promise((resolve) => {
      const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json', 'idempotency-key': key };
      const request = http.request(
        new URL(path, this.baseUrl),
        { method: 'POST', agent: this.agent, headers },
        (response) => {
          const chunks: Buffer[] = [];
          response.on('data', (chunk: Buffer) => chunks.push(chunk));
          response.on('end', () =>
            resolve({ status: response.statusCode ?? 0, body: JSON.parse(Buffer.concat(chunks).toString()) }),
          );
          response.on('error', (error) => fail(error));
        },
      );
      const fail = (error: Error & { code?: string }): void => {
        if (error.code === 'ECONNREFUSED') this.troubles.refused++;
        else this.troubles.broken.push(`${path}: ${error.code ?? error.message}`);
        resolve(null);
      };
      request.on('error', fail);
      request.end(JSON.stringify(body));
    });
  }

  /** Repeats a request with the same idempotency key until the response is definite. */
  insist(path: string, token: string, body: unknown): Promise<HttpResponse> {
    const key = randomUUID();
    return eventually(
      async () => {
        const response = await this.send(path, token, key, body);
        if (response === null || response.status === 503) throw new Error('not yet');
        return response;
      },
      { timeoutMs: 120_000 },
    );
  }

  close(): void {
    this.agent.destroy();
  }
}

/** Restarts one service after the other with SIGTERM, while buyers reserve without a pause. */
export async function expectRollingRestart(platform: Platform): Promise<void> {
  const api = new Api(platform.run);
  const sale = await api.armedSale([{ quota: units }]);
  const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
  const troubles: Troubles = { refused: 0, broken: [] };
  const promised = new Set<string>();
  const odd: unknown[] = [];
  const shop = new AbortController();

  async function buy(): Promise<void> {
    const connection = new Connection(platform.run.gatewayUrl, troubles);
    while (!shop.signal.aborted) {
      const { token } = api.buyer();
      const entry = await connection.insist(`/v1/sales/${sale.id}/entry-token`, token, {});
      const body = { entryToken: entry.body.token, items };
      const response = await connection.insist(`/v1/sales/${sale.id}/reservations`, token, body);
      if (response.status === 202) promised.add(response.body.reservationId);
      else odd.push([entry, response]);
    }
    connection.close();
  }

  function untilSold(): Promise<void> {
    const before = promised.size;
    return eventually(() => expect(promised.size).toBeGreaterThan(before), patiently);
  }

  const buying = Promise.all(Array.from({ length: buyersAtOnce }, buy));
  try {
    await untilSold();
    for (let round = 0; round < rounds; round++) {
      for (const name of serviceNames) {
        await restart(platform, name, 'SIGTERM');
        await untilSold();
      }
    }
  } finally {
    shop.abort();
  }
  await buying;
  expect(troubles.broken).toEqual([]);
  expect(troubles.refused).toBeGreaterThan(0);
  expect(odd).toEqual([]);
  await eventually(async () => {
    expect(await api.audit(sale.id)).toMatchObject({
      verdict: 'clean',
      items: [{ held: promised.size, redisAvailable: units - promised.size }],
    });
  }, patiently);
}
