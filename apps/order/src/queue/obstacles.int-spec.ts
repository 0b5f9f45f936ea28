import { inTurn, setLogLevel } from '@floodgate/platform';
import { callOf, eventually, neverStopping } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import { accepted } from '../support/accepted.js';
import { PurchaseFixture } from '../support/purchase-fixture.js';
import { QueueFixture } from '../support/queue-fixture.js';
import { SellingGate } from '../purchase/gate/selling-gate.js';
import { UnpaidController } from '../purchase/unpaid/unpaid.controller.js';
import { Dispatcher } from './dispatch/dispatcher.js';
import { QueueJob } from './queue.job.js';

let at: PurchaseFixture;
let queues: QueueFixture;
beforeAll(async () => {
  setLogLevel('error');
  at = await PurchaseFixture.start();
  queues = new QueueFixture(at);
});
afterAll(() => at.drop());
afterEach(() => void jest.restoreAllMocks());

let aheadMs = 0;
/** Visits one queue, as if half a minute passed before each visit. */
async function visit(sale: string, times: number): Promise<void> {
  for (let count = 0; count < times; count++) {
    aheadMs += 30_000;
    await at.get(SellingGate).poll();
    await at.get(QueueJob).run(neverStopping, (all, keyOf, work) => {
      const later = all
        .filter((queue) => keyOf(queue) === sale)
        .map((queue) => ({ ...queue, nowMs: Date.now() + aheadMs }));
      return inTurn(later, keyOf, work);
    });
  }
}

const newSale = (limits = {}): Promise<string> =>
  at.sale({
    items: [{ quota: 1 }, {}],
    more: { closesAtMs: 4e12, limits: { perAccount: null, perIp: null, ...limits } },
  });

/** Orders the sale's second item. */
async function order(sale: string, accountId: string): Promise<string> {
  const reservation = at.reservation(sale, { accountId, ipHash: 'aa', items: [{ itemId: `${sale}-2`, quantity: 1 }] });
  await at.place(sale, [reservation]);
  return reservation.rid;
}

async function earlierSession(sale: string): Promise<string> {
  const earlier = await newSale();
  await at.database.query(`UPDATE sale SET activity_id = $1, one_session_per_buyer = true WHERE sale_id IN ($1, $2)`, [
    earlier,
    sale,
  ]);
  return earlier;
}
const endSession = (sale: string) =>
  at.database.query('UPDATE sale SET closes_at_ms = 1, stock_freed = true WHERE sale_id = $1', [sale]);

interface Case {
  limits?: object;
  /** Returns how to remove the obstacle. */
  raise: (sale: string, buyer: string) => Promise<() => unknown>;
}

const cases: Record<string, Case> = {
  'a block is lifted': {
    raise: async (_, buyer) => {
      queues.block(buyer);
      return () => queues.block(buyer, false);
    },
  },
  "an order from the buyer's address expires": {
    limits: { perIp: 1 },
    raise: async (sale) => {
      const rid = await order(sale, 'neighbour');
      return () => at.close(sale, [rid]);
    },
  },
  'an unpaid order is paid': {
    limits: { unpaidReservations: 1 },
    raise: async (sale, buyer) => {
      const rid = await order(sale, buyer);
      return () => at.pay(sale, rid);
    },
  },
  'an abandoned order is forgiven': {
    limits: { unpaidReservations: 1 },
    raise: async (saleId, accountId) => {
      await at.close(saleId, [await order(saleId, accountId)]);
      const call = {
        actor: { accountId: 'o', roles: ['operator'] },
        path: { accountId },
        body: { saleId, reason: 'Asked' },
      };
      return async () => accepted(await at.get(UnpaidController).forgive(callOf(call)));
    },
  },
  'an order in another session expires': {
    raise: async (sale, buyer) => {
      const earlier = await earlierSession(sale);
      const rid = await order(earlier, buyer);
      await endSession(earlier);
      return () => at.close(earlier, [rid]);
    },
  },
  'an earlier session ends': {
    raise: async (sale) => {
      const earlier = await earlierSession(sale);
      return () => endSession(earlier);
    },
  },
  'a stop ends': {
    raise: async () => {
      const stop = jest
        .spyOn(queues.answers, 'read-switches')
        .mockReturnValue({ version: 1, values: { 'line.calling': false } });
      return () => stop.mockRestore();
    },
  },
  'missing inventory is found, while another entry is skipped': {
    raise: async (sale) => {
      const [item] = await at.database.query<{ sku: string }>(
        'SELECT sku_id AS sku FROM sale_item WHERE item_id = $1',
        [`${sale}-1`],
      );
      await queues.put(sale, 'mallory', [0, 1]);
      queues.block('mallory');
      accepted(await at.inventory.count(item!.sku, null, 0, 'o'));
      return () => at.inventory.count(item!.sku, null, 1, 'o');
    },
  },
};

it.each(Object.entries(cases))('a queue runs no round until %s', async (_, { limits, raise }) => {
  const sale = await newSale(limits);
  expect(await queues.put(sale, 'ann', [1], { ipHash: 'aa' })).toBe('ok');
  const remove = await raise(sale, 'ann');
  await visit(sale, 3);
  const rounds = jest.spyOn(at.get(Dispatcher), 'dispatch');
  await visit(sale, 3);
  expect(rounds).not.toHaveBeenCalled();
  expect(await queues.entry(sale, 'ann')).toMatchObject({ state: 'WAITING' });
  await remove();
  await visit(sale, 1);
  expect(await queues.entry(sale, 'ann')).toMatchObject({ state: 'ORDERED' });
});

it('serves an entry when its block expires', async () => {
  const sale = await newSale();
  await queues.put(sale, 'bob');
  queues.block('bob', true, Date.now() + 1_500);
  await eventually(async () => {
    await visit(sale, 1);
    expect(await queues.winners(sale)).toEqual(['bob']);
  });
});

it('lets nobody pass an entry whose obstacle has gone before the job has noticed', async () => {
  const sale = await newSale();
  await queues.put(sale, 'cat');
  queues.block('cat');
  await visit(sale, 3);
  queues.block('cat', false);
  expect(await queues.attempt(sale, 'direct')).toMatchObject({ word: 'sold-out' });
  await eventually(async () => expect(await queues.winners(sale)).toEqual(['cat']));
});
