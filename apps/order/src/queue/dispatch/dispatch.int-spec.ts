import { accept, type RequestOf } from '@floodgate/contracts';
import { RequestError, setLogLevel } from '@floodgate/platform';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { AddWavesJob } from '../../stock/stock-change/add-waves.job.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { QueueFixture } from '../../support/queue-fixture.js';
import { RefundStock } from '../../purchase/ending/refund-stock.js';
import { SellingGate } from '../../purchase/gate/selling-gate.js';
import { addMoves } from '../../purchase/order/order-lines.store.js';
import { QueueController } from '../api/queue.controller.js';
import { QueueJob } from '../queue.job.js';
import { QueueRound } from './queue-round.js';

let at: PurchaseFixture;
let queue: QueueFixture;
beforeAll(async () => {
  setLogLevel('error');
  at = await PurchaseFixture.start();
  queue = new QueueFixture(at);
});
afterAll(() => at.drop());
afterEach(() => void jest.restoreAllMocks());

const answer = (name: string, response: (request: never) => unknown) =>
  jest.spyOn(queue.answers, name).mockImplementation(response);
const gbp = (amount: number) => ({ amount, currency: 'GBP' });

async function winnersOf(sale: string): Promise<string[]> {
  await queue.settle(sale);
  return queue.winners(sale);
}

async function enter(sale: string, ...buyers: string[]): Promise<void> {
  for (const buyer of buyers) expect(await queue.put(sale, buyer)).toBe('ok');
}

describe('an entry is skipped, and keeps its rank,', () => {
  it('for as long as its person is blocked', async () => {
    const sale = await at.sale({ items: [{ quota: 1 }] });
    await enter(sale, 'eve@shop.example', 'bob', 'cat');
    queue.block('Eve+1@shop.example');
    expect(await winnersOf(sale)).toEqual(['bob']);
    queue.block('Eve+1@shop.example', false);
    await queue.restock(sale, [1]);
    expect(await winnersOf(sale)).toEqual(['bob', 'eve@shop.example']);
  });

  it('if its address has reached the limit, counting grants without an order', async () => {
    const sale = await at.sale({ more: { limits: { perAccount: null, perIp: 1 } } });
    queue.cutOff.add(sale);
    for (const [buyer, ipHash] of [
      ['ann', 'aa'],
      ['bob', 'aa'],
      ['cat', 'cc'],
    ] as const) {
      await queue.put(sale, buyer, [1], { ipHash });
      await queue.settle(sale);
    }
    queue.cutOff.delete(sale);
    expect(await winnersOf(sale)).toEqual(['ann', 'cat']);
    expect(await queue.entry(sale, 'bob')).toMatchObject({ rank: 2, skipReason: 'limit-reached' });
  });

  it('if its person has abandoned too many orders since entering', async () => {
    const limits = { perAccount: null, perIp: null, unpaidReservations: 1 };
    const sale = await at.sale({ items: [{ quota: 0 }, {}], more: { limits, opensAtMs: 3e12 } });
    await enter(sale, 'ann@gmail.com');
    await queue.open(sale);
    await queue.settle(sale);
    const { rid } = at.reservation(sale);
    await queue.attempt(sale, 'A.nn+2@gmail.com', [0, 1], { rid });
    await queue.settle(sale);
    await at.close(sale, [rid]);
    await queue.restock(sale, [1]);
    await queue.settle(sale);
    expect(await queue.entry(sale, 'ann@gmail.com')).toMatchObject({ rank: 1, skipReason: 'unpaid-limit-reached' });
  });

  it('if the available part costs more than the whole, which ships for free', async () => {
    const shipping = { fee: gbp(390), freeFrom: gbp(500), countries: null };
    const sale = await at.sale({ items: [{}, { quota: 0 }], more: { shipping } });
    await queue.put(sale, 'ann', [1, 1], { allowPartial: true });
    await queue.settle(sale);
    expect(await queue.entry(sale, 'ann')).toMatchObject({ state: 'WAITING', skipReason: 'part-costs-more' });
  });

  it('if its person has bought in an earlier session, for which the queue waits', async () => {
    const [earlier, sale] = [await at.sale({ more: { closesAtMs: 1 } }), await at.sale()];
    await at.database.query(
      `UPDATE sale SET activity_id = 'week', one_session_per_buyer = true WHERE sale_id IN ($1, $2)`,
      [earlier, sale],
    );
    await enter(sale, 'ann@shop.example', 'bob');
    expect(await winnersOf(sale)).toEqual([]);
    await at.place(earlier, [at.reservation(earlier, { accountId: 'Ann+1@shop.example' })]);
    await at.database.query('UPDATE sale SET stock_freed = true WHERE sale_id = $1', [earlier]);
    expect(await winnersOf(sale)).toEqual(['bob']);
  });
});

describe('the dispatcher allocates', () => {
  it('a unit that was refunded from an order that goes on', async () => {
    const sale = await at.sale({ items: [{ quota: 2 }] });
    const [placed] = await at.place(sale, [at.reservation(sale, { accountId: 'holder', quantity: 2 })]);
    const order = (await at.pay(sale, placed!.rid))!;
    await enter(sale, 'ann', 'bob');
    const stock = at.get(RefundStock);
    const units = { freed: [{ itemId: `${sale}-1`, quantity: 1 }], writtenOff: [] };
    await at.tx((tx) => addMoves(tx, sale, [{ rid: order.rid, kind: 'dropped', cause: 'refund', items: units.freed }]));
    await at.tx(async (tx) => stock.record(await stock.lock(tx, order), order, units));
    expect(await winnersOf(sale)).toEqual(['holder', 'ann']);
  });

  it('only units that the merchant really has', async () => {
    const sale = await at.sale({ items: [{ quota: 5, inventory: 1 }] });
    await enter(sale, 'ann', 'bob');
    expect(await winnersOf(sale)).toEqual(['ann']);
    expect(await queue.entry(sale, 'bob')).toMatchObject({ state: 'WAITING' });
  });

  it.each([
    ['list', { closesAtMs: Date.now() - 60_000 }, 'ORDERED'],
    ['list', { closesAtMs: Date.now() - 86_400_000 }, 'ENDED'],
    ['line', { closesAtMs: Date.now() - 60_000 }, 'ENDED'],
    ['list', { state: 'ENDED' }, 'ENDED'],
    ['list', { state: 'WITHDRAWN' }, 'ENDED'],
  ] as const)(
    'for a day after the closing time only with `returns: list` (case %#)',
    async (returns, change, state) => {
      const sale = await at.sale({ more: { returns } });
      await enter(sale, 'ann');
      await queue.change(sale, change);
      await queue.settle(sale);
      expect(await queue.entry(sale, 'ann')).toMatchObject({ state });
    },
  );

  it('nothing while Redis has reservations that Postgres has not seen', async () => {
    const undrained = answer('enforce-queue', () => accept({ isDrained: false }));
    const sale = await at.sale();
    await enter(sale, 'ann');
    expect(await winnersOf(sale)).toEqual([]);
    undrained.mockRestore();
    await at.get(QueueJob).run(new AbortController().signal);
    expect(await queue.winners(sale)).toEqual(['ann']);
  });

  it('nothing while an operator has stopped the queues, not even to a late payment', async () => {
    const stopped = answer('read-switches', () => ({ version: 1, values: { 'line.calling': false } }));
    const sale = await at.sale({ items: [{ quota: 1 }] });
    await enter(sale, 'ann');
    expect(await queue.attempt(sale, 'late', [1], { isReadmitted: true })).toMatchObject({ word: 'waits' });
    expect(await winnersOf(sale)).toEqual([]);
    stopped.mockRestore();
    await at.get(SellingGate).readSwitches();
    expect(await winnersOf(sale)).toEqual(['ann']);
  });

  it('with the last known block list while promotion is down', async () => {
    const sale = await at.sale({ items: [{ quota: 2 }] });
    await enter(sale, 'blocked-earlier', 'bob');
    queue.block('blocked-earlier');
    await at.get(SellingGate).poll();
    for (const name of ['list-blocks', 'read-switches'])
      answer(name, () => Promise.reject(new RequestError('TIMEOUT', name)));
    await at.get(SellingGate).poll();
    expect(await winnersOf(sale)).toEqual(['bob']);
    expect(await queue.attempt(sale, 'direct')).toEqual({ word: 'granted' });
    jest.restoreAllMocks();
    await at.get(SellingGate).poll();
  });

  it('a wave only when all of its items have been added', async () => {
    const sale = await at.sale({ items: [{ quota: 0 }, { quota: 0 }] });
    await queue.put(sale, 'ann', [1, 1]);
    await enter(sale, 'bob');
    const wave = { number: 2, units: 1, afterMs: 1 };
    await at.database.query(
      `WITH armed AS (UPDATE sale SET armed = true WHERE sale_id = $1)
       UPDATE sale_item SET later_units = 1, later_waves = $2 WHERE sale_id = $1`,
      [sale, JSON.stringify([wave])],
    );
    const { ridSecret } = await queue.sale(sale);
    for (const itemId of [`${sale}-1`, `${sale}-2`]) {
      await at.get(AddWavesJob).add([{ saleId: sale, itemId, ridSecret, lanes: 1, ...wave }]);
      await queue.settle(sale);
    }
    expect(await queue.winners(sale)).toEqual(['ann']);
  });

  it('in several rounds, and then reads only a few entries for one returned unit', async () => {
    const sale = await at.sale({ items: [{ quota: 1_100 }, { quota: 0 }] });
    await queue.putCrowd(sale, 1_800, (index) => [1, Number(index < 300)]);
    expect(await winnersOf(sale)).toHaveLength(1_100);
    await queue.restock(sale, [1]);
    const { rows, result } = await at.rowsRead('queue_entry', (tx) => at.get(QueueRound).run(tx, sale, [], null));
    expect(result.toSend?.grants).toHaveLength(1);
    expect(rows).toBeLessThan(5);
  });
});

it('a sale keeps selling if Redis enforces a queue that Postgres has lost', async () => {
  const saleId = await at.sale();
  const request = { saleId, attempts: [{ ...at.reservation(saleId), isReadmitted: false }] };
  expect((await at.get(QueueController).reserve(request)).results).toMatchObject([{ word: 'waits' }]);
  await queue.draw(saleId);
  expect((await at.get(QueueController).reserve(request)).results).toEqual([{ word: 'granted' }]);
});

describe('a grant', () => {
  async function granted(quota: number, ...buyers: string[]): Promise<string> {
    const sale = await at.sale({ items: [{ quota }] });
    await enter(sale, ...buyers);
    queue.cutOff.add(sale);
    expect(await winnersOf(sale)).toEqual([]);
    queue.cutOff.delete(sale);
    return sale;
  }

  it('becomes an order after an outage, at the price of its round', async () => {
    const sale = await granted(1, 'ann', 'bob');
    await queue.change(sale, { prices: [{ itemId: `${sale}-1`, price: 900, listPrice: null, fromMs: Date.now() }] });
    expect(await winnersOf(sale)).toEqual(['ann']);
  });

  it('is revoked only if Postgres lacks its units too, and its entry keeps the rank', async () => {
    const sale = await granted(2, 'ann', 'bob', 'cat');
    await at.place(sale, [at.reservation(sale, { accountId: 'unseen' })]);
    const soldOut = answer('reserve-granted', ({ grants }: RequestOf<'reserve-granted'>) => ({
      results: grants.map(() => ({ word: 'sold-out' })),
    }));
    await queue.settle(sale);
    expect([await queue.entry(sale, 'ann'), await queue.entry(sale, 'bob')]).toMatchObject([
      { state: 'ALLOCATED' },
      { state: 'WAITING' },
    ]);
    soldOut.mockRestore();
    await queue.restock(sale, [1]);
    expect(await winnersOf(sale)).toEqual(['unseen', 'ann', 'bob']);
  });

  it('whose order is refused returns its entry to the queue, unless the buyer has tried to leave', async () => {
    const sale = await granted(2, 'ann', 'bob', 'cat');
    await at.place(sale, [at.reservation(sale, { accountId: 'unseen', quantity: 2 })]);
    await queue.leave(sale, 'ann');
    await queue.settle(sale);
    await queue.restock(sale, [1]);
    expect(await winnersOf(sale)).toEqual(['unseen', 'bob']);
  });

  it('for a direct reservation is made once, however often it is requested', async () => {
    const sale = await granted(2, 'ann');
    const { rid } = at.reservation(sale);
    const wordOf = async (cart: number[]) => (await queue.attempt(sale, 'bob', cart, { rid })).word;
    expect(await Promise.all([wordOf([1]), wordOf([1])])).toEqual(['granted', 'granted']);
    expect([await wordOf([1]), await wordOf([2])]).toEqual(['granted', 'key-reused']);
    expect([await winnersOf(sale), await wordOf([1])]).toEqual([['ann', 'bob'], 'granted']);
  });
});
