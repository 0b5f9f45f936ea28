/**
 * @seconds 180
 */
import { setTimeout as pause } from 'node:timers/promises';
import { createClient, getQueueEntry, joinQueue, pay, type Client, type Result } from '@floodgate/client';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { mapAtOnce } from '@floodgate/platform/load';
import { inPostgres } from '../../tools/local-platform/src/infra/in-servers.js';
import { Api } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { StripeAccount } from '../support/payments/stripe-account.js';
import { startPlatform, type Platform } from '../support/platform.js';

const winners = 2_000;
const clicksWithinMs = 10_000;
/** Stripe needs 80 s for all payments, so without more time, the last buyers would lose their units. */
const timeLeft = '60 seconds';

const stripe = new StripeAccount();
let platform: Platform;
let api: Api;
beforeAll(async () => {
  const order = await stripe.start({ perSecond: 100, perEndpoint: 25 });
  platform = await startPlatform({ serviceEnv: () => Promise.resolve({ order }) });
  api = new Api(platform.run);
  stripe.sendEventsTo(platform.run.gatewayUrl);
}, 300_000);
afterAll(async () => {
  await platform?.stop();
  await stripe.stop();
});

function clientOf(nth: number): Client {
  const { token } = api.buyer();
  return createClient({
    url: platform.run.gatewayUrl,
    token: () => token,
    fetch: (url, init) => {
      const headers = new Headers(init.headers);
      headers.set('x-forwarded-for', `198.18.${nth >> 8}.${nth & 255}`);
      return fetch(url, { ...init, headers });
    },
  });
}

function valueOf<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(`a buyer saw an error: ${JSON.stringify(result)}`);
  return result.value;
}

const query = (sql: string, ...values: string[]): Promise<unknown[]> =>
  inPostgres(platform.run.postgres.url, async (database) => (await database.query(sql, values)).rows);

const untilAllAre = (state: string): Promise<unknown> =>
  eventually(
    async () => {
      expect(await query('SELECT state, count(*)::int FROM orders.orders GROUP BY 1')).toEqual([
        { state, count: winners },
      ]);
    },
    { timeoutMs: 60_000 },
  );

it('2,000 winners click Pay within 10 s at the limits of Stripe, and nobody sees an error or loses a unit', async () => {
  const sale = await api.armedSale([{ quota: winners }]);
  const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
  const clients = Array.from({ length: winners }, (_, nth) => clientOf(nth));
  await mapAtOnce(clients, 100, async (client) => valueOf(await joinQueue(client, sale.id, items, { maxTotal: null })));
  await untilAllAre('PENDING');
  const entries = await mapAtOnce(clients, 100, async (client) => valueOf(await getQueueEntry(client, sale.id)));
  await query('UPDATE orders.orders SET pay_by = now() + $1::interval', timeLeft);

  const waits = await Promise.all(
    clients.map(async (client, nth) => {
      await pause((nth * clicksWithinMs) / winners);
      let first: { shownMs: number; atMs: number } | undefined;
      const onWait = (shownMs: number): void => void (first ??= { shownMs, atMs: Date.now() });
      const payment = valueOf(await pay(client, entries[nth]!.reservationId!, { provider: 'stripe' }, { onWait }));
      expect(stripe.press(payment.redirectUrl, 'capture')).toMatchObject({ state: 'captured' });
      return first ? [{ shownMs: first.shownMs, lateMs: Date.now() - first.atMs - first.shownMs }] : [];
    }),
  ).then((all) => all.flat());

  await untilAllAre('PAID');
  await eventually(
    async () =>
      expect(await api.audit(sale.id)).toMatchObject({
        verdict: 'clean',
        payments: { captured: winners, refunded: 0 },
      }),
    { timeoutMs: 60_000 },
  );
  expect(waits).not.toEqual([]);
  const lateMs = waits.map((wait) => wait.lateMs).toSorted((a, b) => a - b);
  process.stdout.write(
    `${waits.length} buyers were shown a wait, of up to ${Math.max(...waits.map(({ shownMs }) => shownMs))} ms. ` +
      `The redirect came ${lateMs[lateMs.length >> 1]} ms later than shown (median), at most ${lateMs.at(-1)} ms. ` +
      `Stripe throttled ${stripe.refusedCalls} calls.\n`,
  );
}, 600_000);
