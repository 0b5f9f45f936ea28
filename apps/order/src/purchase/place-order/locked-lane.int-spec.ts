import { queues, type SaleDocument } from '@floodgate/contracts';
import { BusyError, Jobs } from '@floodgate/platform';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { ClosingStore } from '../../payment/closing/sweeper/closing.store.js';
import { lockAllLanes } from '../../stock/ledger/lane-stock.js';
import { handledCount, holdLock, lockLaneOf, stallPlacing, type HeldLock } from '../../support/locked-lane.js';
import { OrderHarness } from '../../support/order-harness.js';

let at: OrderHarness;
let lock: HeldLock | undefined;
beforeAll(async () => {
  at = await OrderHarness.start();
}, 30_000);
afterEach(async () => {
  await lock?.release();
  jest.restoreAllMocks();
});
afterAll(() => at.stop());

/** Publishes a message for each of `count` reservations. */
const reserve = (sale: SaleDocument, count: number): Promise<unknown> =>
  Promise.all(
    Array.from({ length: count }, () =>
      at.service.publisher.publish('place-order', {
        saleId: sale.saleId,
        lane: 0,
        epoch: 1,
        reservations: [at.reserved(sale).reservation],
      }),
    ),
  );
const expectHeld = (sale: SaleDocument, held: number): Promise<void> =>
  eventually(async () => expect(await at.units(sale)).toMatchObject({ held }), 30_000);
const failures = async (): Promise<number[]> => [await handledCount('retried'), await handledCount('dead')];

describe('a lane that does not get on', () => {
  it('lets another sale pass, also with more messages than the prefetch, and loses none of them', async () => {
    const backlog = queues['order.place-order'].prefetch + 50;
    const slow = await at.sale({}, backlog);
    const other = await at.sale();
    lock = stallPlacing(at, slow);
    await reserve(slow, backlog);
    await reserve(other, 1);
    await expectHeld(other, 1);
    await lock.release();
    await expectHeld(slow, backlog);
  });

  it.each<[string, (sale: SaleDocument) => Promise<HeldLock>]>([
    ['its lock', (sale) => lockLaneOf(at, sale)],
    ['a row', ({ saleId }) => holdLock(at, 'SELECT FROM lane_item WHERE sale_id = $1 FOR UPDATE', [saleId])],
  ])('uses up no attempt of its reservations while it waits for %s', async (_what, take) => {
    const sale = await at.sale();
    const failed = await failures();
    const postponed = await handledCount('postponed');
    lock = await take(sale);
    await reserve(sale, 3);
    await eventually(async () => expect(await handledCount('postponed')).toBeGreaterThan(postponed), 30_000);
    await lock.release();
    await expectHeld(sale, 3);
    expect(await failures()).toEqual(failed);
  });

  it('holds up no job of another sale, and leaves the connections to others', async () => {
    const locked = await at.sale();
    const other = await at.sale();
    lock = await lockLaneOf(at, locked);
    const end = 'UPDATE sale SET closes_at_ms = CASE sale_id WHEN $1 THEN 1 ELSE 2 END WHERE sale_id IN ($1, $2)';
    await at.database.query(end, [locked.saleId, other.saleId]);
    await eventually(
      async () =>
        expect(await at.database.query('SELECT sale_id FROM sale WHERE stock_freed')).toEqual([
          { sale_id: other.saleId },
        ]),
      30_000,
    );

    // If these waited for the lock, the last ones would get no connection in time.
    const takeLock = () => at.database.transaction((tx) => lockAllLanes(tx, locked), { attemptsMax: 1 });
    const errors = await Promise.all(Array.from({ length: 40 }, () => takeLock().catch((error: unknown) => error)));
    expect(errors.filter((error) => !(error instanceof BusyError))).toEqual([]);
    await lock.release();
    await eventually(takeLock);
  });

  it('leaves the turns of the sweeper to the orders of other lanes', async () => {
    await at.service.get(Jobs).stop('sweeper');
    const blocked = await at.orderIn('CLOSING');
    const other = await at.orderIn('CLOSING');
    await at.database.query(`UPDATE orders SET next_attempt_at = '-infinity' WHERE state = 'CLOSING'`);
    expect(await at.service.get(ClosingStore).take(1, 30, [`${blocked.saleId}/0`])).toMatchObject([{ rid: other.rid }]);
  });
});
