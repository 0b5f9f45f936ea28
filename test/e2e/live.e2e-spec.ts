import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { LiveSaleView } from '@floodgate/contracts';
import { Api, expectStatus } from '../support/api.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

/** Long, because the machine may be busy. */
const shownWithinMs = 30_000;

describe('promise: staff watch a running sale', () => {
  let platform: Platform;
  let api: Api;
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
  });
  afterAll(() => platform?.stop());

  /** Opens the stream of a live page. @returns a function that waits for an event in which something holds */
  async function watch(saleId: string, stop: AbortSignal) {
    const response = await fetch(new URL(`/v1/admin/live?saleId=${saleId}`, platform.run.gatewayUrl), {
      headers: { authorization: `Bearer ${api.as('o-test', 'operator')}` },
      signal: stop,
    });
    expect([response.status, response.headers.get('content-type')]).toEqual([200, 'text/event-stream; charset=utf-8']);
    const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    const next = async (): Promise<LiveSaleView> => {
      for (;;) {
        const end = rest.indexOf('\n\n');
        if (end < 0) {
          const { value, done } = await reader.read();
          if (done) throw new Error('the stream has ended');
          rest += value;
          continue;
        }
        const data = /^data: (.+)$/m.exec(rest.slice(0, end))?.[1];
        rest = rest.slice(end + 2);
        if (data) return JSON.parse(data) as LiveSaleView;
      }
    };
    return async (is: (view: LiveSaleView) => boolean): Promise<LiveSaleView> => {
      const untilMs = Date.now() + shownWithinMs;
      for (;;) {
        const view = await next();
        if (is(view)) return view;
        if (Date.now() > untilMs) throw new Error(`the page still shows ${JSON.stringify(view)}`);
      }
    };
  }

  it('shows reservations, orders, payments, refusals and the state, from the opening to the end', async () => {
    const sale = await api.armedSale([{ quota: 2 }, { quota: 5 }]);
    const [first, second] = sale.items.map(({ id }) => ({ itemId: id, quantity: 1 }));
    const stop = new AbortController();
    const until = await watch(sale.id, stop.signal);
    const opened = await until(({ condition, orders }) => condition.is === 'selling' && Boolean(orders));
    expect(opened).toMatchObject({ condition: { is: 'selling', why: 'quiet' }, units: { left: 7, quota: 7 } });
    expect(opened.orders).toMatchObject({ reserved: 0, paid: 0 });

    const ann = api.buyer();
    const bob = api.buyer();
    const bought = expectStatus(202, await ann.reserve(sale.id, [first!, second!]));
    await until(({ units, orders }) => units.left === 5 && units.unpaid === 2 && orders?.open === 1);
    await ann.until(bought.reservationId, ['ORDERED']);
    await ann.pay(bought.reservationId);
    const paid = await until(({ orders, units }) => orders?.paid === 1 && units.unpaid === 0);
    expect(paid.orders).toMatchObject({ open: 0, ordered: 1, amount: { amount: 500, currency: 'GBP' } });

    expectStatus(202, await bob.reserve(sale.id, [first!]));
    expectStatus(409, await api.buyer().reserve(sale.id, [first!]));
    const refused = await until(({ refusals, units }) => refusals.length > 0 && units.soldOutItems === 1);
    expect(refused.refusals).toEqual([{ code: 'SOLD_OUT', scope: null, count: 1 }]);

    expectStatus(200, await api.admin('operator', 'POST', `/sales/${sale.id}/pause`));
    await until(({ condition }) => condition.is === 'waiting' && condition.why === 'paused');
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${sale.id}/resume`));
    await until(({ condition }) => condition.is === 'selling');
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${sale.id}/close`));
    const over = await until(({ condition, orders }) => condition.is === 'over' && orders?.reserved === 2);
    expect(over).toMatchObject({ state: 'ENDED', orders: { reserved: 2, open: 1, paid: 1 } });
    stop.abort();
  });
});
