/**
 * @seconds 100
 */
import { connect } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { inPostgres } from '../../tools/local-platform/src/infra/in-servers.js';
import { loadReleasedClient } from '../released/released-client.js';
import { release14 } from '../released/released-data.js';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { floodgate } from '../support/cli.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type Platform } from '../support/platform.js';
import { freezePostgres } from './faults/processes.js';

const patiently = { timeoutMs: 60_000 };
const outageMs = 20_000;

let platform: Platform;
let api: Api;
beforeAll(async () => {
  platform = await startPlatform({ privateServers: ['postgres'] });
  api = new Api(platform.run);
}, 180_000);
afterEach(() => api.resetSwitches());
afterAll(() => platform?.stop());

async function firstComeSale(quota: number) {
  const { id, items } = await api.armedSale([{ quota }], { firstCome: true });
  await eventually(async () => expect((await api.call('GET', `/v1/sales/${id}/stock`)).body.state).toBe('OPEN'));
  return { saleId: id, items: [{ itemId: items[0]!.id, quantity: 1 }] };
}

const rowsOf = (sql: string, saleId: string): Promise<unknown[]> =>
  inPostgres(platform.run.postgres.url, async (client) => (await client.query(sql, [saleId])).rows);

/** Occupies the gateway's only slot for reservations, with a request whose body never arrives. @returns frees the slot */
async function overload(saleId: string): Promise<() => void> {
  const { hostname, port, host } = new URL(api.run.gatewayUrl);
  const stranger = api.buyer();
  const path = `/v1/sales/${saleId}/entry-token`;
  let socket: ReturnType<typeof connect> | undefined;
  await eventually(async () => {
    socket?.destroy();
    socket = connect(Number(port), hostname).on('error', () => undefined);
    const head = `POST ${path} HTTP/1.1\r\nhost: ${host}\r\nauthorization: Bearer ${stranger.token}\r\n`;
    await new Promise((resolve) => {
      socket!.write(`${head}content-type: application/json\r\ncontent-length: 2\r\n\r\n`, resolve);
    });
    expect((await api.call('POST', path, { token: stranger.token })).body.code).toBe('OVERLOADED');
  });
  return () => socket?.destroy();
}

describe('promise: the client of 1.4 buys in a first-come sale', () => {
  it('before, during and after an overload', async () => {
    const { createClient, reserve } = await loadReleasedClient(release14);
    const { saleId, items } = await firstComeSale(3);
    const buyer = api.buyer();
    const writes: string[] = [];
    let isOverloaded = false;
    const client = createClient({
      url: api.run.gatewayUrl,
      token: () => buyer.token,
      async fetch(url, init) {
        const route = `${init.method} ${url.split('/').at(-1)}`;
        const free = isOverloaded && route === 'POST reservations' ? await overload(saleId) : null;
        if (free) isOverloaded = false;
        const response = await fetch(url, init).finally(free);
        if (['POST reservations', 'PUT queue-entry'].includes(route)) writes.push(`${route} ${response.status}`);
        return response;
      },
    });
    const buyAndCancel = async (): Promise<string[]> => {
      const result = await reserve(client, saleId, items);
      if (!result.ok) throw new Error(`${result.code}: ${result.detail}`);
      const { reservationId } = result.value;
      await buyer.until(reservationId, ['ORDERED']);
      await buyer.cancel(reservationId);
      await buyer.until(reservationId, ['RELEASED']);
      return writes.splice(0);
    };

    expect((await buyAndCancel()).at(-1)).toBe('POST reservations 202');
    expectStatus(200, await api.admin('operator', 'PUT', '/switches/in-flight.reservations-max', { value: 1 }));
    isOverloaded = true;
    const detour = ['PUT queue-entry 405', 'POST reservations 202'];
    expect(await buyAndCancel()).toEqual(expect.arrayContaining(['POST reservations 503', ...detour]));
    expect((await buyAndCancel()).at(-1)).toBe('POST reservations 202');
    expect(await rowsOf('SELECT FROM orders.queue WHERE sale_id = $1', saleId)).toEqual([]);
  }, 120_000);
});

it('a rehearsal of a first-come sale reserves directly', async () => {
  const times = [86_400_000, 87_000_000].map((inMs) => new Date(Date.now() + inMs).toISOString());
  const input = api.saleInput([{ quota: 20 }, { quota: 10 }], {
    firstCome: true,
    opensAt: times[0],
    closesAt: times[1],
  });
  const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', input));
  const args = `rehearse ${id} --buyers 120 --seconds 20 --beside-sales --json`.split(' ');
  const found = (await floodgate(platform.run, args, { roles: ['operator'] })).json();
  expect(found).toMatchObject({ units: 30, joined: 120, reserved: 30, ordered: 30, differences: 0 });
  expect(await rowsOf('SELECT FROM orders.queue WHERE sale_id = $1', found.rehearsalId)).toEqual([]);
}, 120_000);

it('promise: while Postgres is down for 20 seconds, a first-come sale accepts exactly its stock', async () => {
  const [stock, crowd, before] = [60, 200, 10];
  const { saleId, items } = await firstComeSale(stock);
  expect(await rowsOf('SELECT lanes FROM orders.sale WHERE sale_id = $1', saleId)).toEqual([{ lanes: 1 }]);
  const buyers = Array.from({ length: crowd }, () => api.buyer());
  const tokens = new Map<Buyer, string>();
  for (const buyer of buyers) tokens.set(buyer, await buyer.entryToken(saleId));
  const tap = async (buyer: Buyer) => {
    const { status, body } = await buyer.reserveUntilDecided(saleId, items, { entryToken: tokens.get(buyer)! });
    return { buyer, id: body.reservationId as string, answer: status === 202 ? 'accepted' : (body.code as string) };
  };
  const taps = await Promise.all(buyers.slice(0, before).map(tap));

  const thaw = freezePostgres(platform.run.postgres.pid!);
  try {
    const outage = pause(outageMs);
    // Buyers trickle in for twelve seconds, and then a crowd competes for the last ten units.
    const stepMs = 300;
    const during = await Promise.all(
      buyers
        .slice(before)
        .map((buyer, nth) => pause(Math.min(nth, stock - 2 * before) * stepMs).then(() => tap(buyer))),
    );
    taps.push(...during);
    const winners = during.filter(({ answer }) => answer === 'accepted');
    const states = await Promise.all(winners.map(async ({ buyer, id }) => (await buyer.reservation(id)).body.state));
    expect(states).toEqual(Array.from({ length: stock - before }, () => 'QUEUED'));
    await outage;
  } finally {
    thaw();
  }

  const { accepted = [], SOLD_OUT: refused } = Object.groupBy(taps, ({ answer }) => answer);
  expect([accepted.length, refused?.length]).toEqual([stock, crowd - stock]);
  for (const { buyer, id } of accepted) await buyer.until(id, ['ORDERED'], patiently.timeoutMs);
  await eventually(
    async () => expect(await api.audit(saleId)).toMatchObject({ verdict: 'clean', items: [{ held: stock }] }),
    patiently,
  );
}, 180_000);
