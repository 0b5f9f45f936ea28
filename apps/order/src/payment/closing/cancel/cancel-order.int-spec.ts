import { randomUUID } from 'node:crypto';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { lockStock } from '../../../stock/ledger/lane-stock.js';
import { OrderHarness, type Placed } from '../../../support/order-harness.js';
import { CancelOrder } from './cancel-order.js';

let harness: OrderHarness;
beforeAll(async () => {
  harness = await OrderHarness.start();
});
afterEach(() => {
  harness.provider.away = false;
  harness.provider.whileClosing = async () => undefined;
});
afterAll(() => harness.stop());

const cancelled = (placed: Placed, replayed = false) => ({
  ok: true,
  value: { replayed, cancelled: { id: placed.rid, state: 'RELEASED' } },
});
const releasedOnce = async (placed: Placed) => {
  expect(await harness.state(placed)).toBe('CLOSED cancelled-by-buyer');
  expect(await harness.units(placed)).toEqual({ held: 0, sold: 0, free: 10 });
  expect((await harness.entries(placed)).filter((entry) => entry === 'RELEASE')).toHaveLength(1);
};
const gone = (seen: string) => ({ ok: false, code: 'INVALID_TRANSITION', extra: { state: seen } });

describe('cancel-order', () => {
  it.each(['PENDING', 'STUCK'] as const)(
    'releases the unit of a %s order once, and answers repeated requests alike',
    async (state) => {
      const placed = await harness.orderIn(state);
      const key = randomUUID();
      expect(await harness.cancel(placed, { key })).toEqual(cancelled(placed));
      await releasedOnce(placed);
      expect(await harness.cancel(placed, { key })).toEqual(cancelled(placed, true));
      expect(await harness.cancel(placed)).toEqual(cancelled(placed));
      await releasedOnce(placed);
    },
  );

  it('closes the live payment at the provider before it releases the unit', async () => {
    const placed = await harness.order();
    const { paymentId } = await harness.payment(placed);
    harness.provider.whileClosing = async () => {
      expect(await harness.state(placed)).toBe('CLOSING cancelled-by-buyer');
      expect(await harness.units(placed)).toMatchObject({ held: 1 });
    };
    expect(await harness.cancel(placed)).toEqual(cancelled(placed));
    expect(harness.provider.payments.get(paymentId)?.state).toBe('closed');
    await releasedOnce(placed);
  });

  it('is refused if the buyer pays at the same moment', async () => {
    const placed = await harness.order();
    const { paymentId } = await harness.payment(placed);
    harness.provider.whileClosing = async () => harness.provider.settle(paymentId, 'captured');
    expect(await harness.cancel(placed)).toMatchObject(gone('PAID'));
    expect(await harness.state(placed)).toBe('PAID');
    expect(await harness.entries(placed)).toEqual(['HOLD', 'SELL']);
  });

  it('is refused while the payment is being confirmed, so that a paid unit is not lost', async () => {
    const placed = await harness.order();
    const { paymentId } = await harness.payment(placed);
    harness.provider.payments.get(paymentId)!.isConfirming = true;
    expect(await harness.cancel(placed)).toMatchObject(gone('ORDERED'));
    expect([await harness.state(placed), harness.provider.payments.get(paymentId)!.state]).toEqual(['PENDING', 'open']);
  });

  it('keeps the unit held while the provider is down, stores no response, and is finished by the sweeper', async () => {
    const placed = await harness.order();
    await harness.payment(placed);
    const key = randomUUID();
    harness.provider.away = true;
    expect(await harness.cancel(placed, { key })).toMatchObject({ ok: false, code: 'UNAVAILABLE' });
    expect(await harness.state(placed)).toBe('CLOSING cancelled-by-buyer');
    expect(await harness.units(placed)).toMatchObject({ held: 1 });
    harness.provider.away = false;
    await eventually(() => releasedOnce(placed));
    expect(await harness.cancel(placed, { key })).toEqual(cancelled(placed));
  });

  it('finishes an order that is being closed for another reason, and answers with its state', async () => {
    const placed = await harness.orderIn('CLOSING');
    expect(await harness.cancel(placed)).toMatchObject(gone('RELEASED'));
    expect(await harness.state(placed)).toBe('CLOSED payment-timeout');
  });

  it.each([
    ['PAID', 'PAID'],
    ['FULFILLED', 'FULFILLED'],
    ['REFUNDING', 'PAID'],
    ['CLOSED', 'RELEASED'],
  ] as const)('refuses an order in %s, and answers with its public state %s', async (state, seen) => {
    // With a working provider, a refund would end the order in REFUNDING during the test.
    harness.provider.away = true;
    const placed = await harness.orderIn(state);
    const before = await harness.row(placed);
    expect(await harness.cancel(placed)).toMatchObject(gone(seen));
    expect(await harness.row(placed)).toEqual(before);
  });

  it('cancels an order that does not exist yet, so that its place-order message cannot create it later', async () => {
    const sale = await harness.sale();
    const placed = harness.reserved(sale);
    const key = randomUUID();
    expect(await harness.cancel(placed, { key, reservation: { ...placed.reservation, lane: 0 } })).toEqual(
      cancelled(placed),
    );
    expect(await harness.cancel(placed, { key })).toEqual(cancelled(placed, true));
    await harness.service.publisher.publish('place-order', {
      saleId: sale.saleId,
      lane: 0,
      epoch: 1,
      reservations: [placed.reservation],
    });
    const later = harness.reserved(sale);
    await harness.service.publisher.publish('place-order', {
      saleId: sale.saleId,
      lane: 0,
      epoch: 1,
      reservations: [later.reservation],
    });
    await eventually(async () => expect(await harness.state(later)).toBe('PENDING'));
    expect(await harness.state(placed)).toBe('CLOSED cancelled-by-buyer');
    expect(await harness.units(placed)).toEqual({ held: 1, sold: 0, free: 9 });
    await eventually(() =>
      expect(
        harness.service.heard.some(
          ({ name, body }) => name === 'sync-stock' && body.rows.some((row) => row.rid === placed.rid && !row.holds),
        ),
      ).toBe(true),
    );
  });

  it('releases the unit once for twenty concurrent requests, some while the order is created', async () => {
    const sale = await harness.sale();
    const placed = harness.reserved(sale);
    const request = () => harness.cancel(placed, { reservation: { ...placed.reservation, lane: 0 } });
    const making = harness.database.transaction((tx) =>
      harness.purchaseService.place(tx, placed.saleId, 0, [placed.reservation]),
    );
    const outcomes = await Promise.all([...Array.from({ length: 20 }, request), making]);
    expect(outcomes.slice(0, 20)).toEqual(Array.from({ length: 20 }, () => cancelled(placed)));
    expect(await harness.state(placed)).toBe('CLOSED cancelled-by-buyer');
    expect(await harness.units(placed)).toEqual({ held: 0, sold: 0, free: 10 });
  });

  it('leaves connections for other buyers while many cancellations wait for the lane', async () => {
    const sale = await harness.sale({}, 50);
    const other = await harness.order();
    const all = Array.from({ length: 12 }, () => harness.reserved(sale));
    for (let nth = 0; nth < 12; nth++) all.push(await harness.order(sale));
    // Not by a request, whose time limit would run while the lane is locked.
    const cancel = ({ rid, accountId, reservation }: Placed) =>
      harness.service
        .get(CancelOrder)
        .cancel({ rid, accountId, key: rid, reservation: { ...reservation, lane: 0 } }, 'login')
        .catch(String);
    const outcomes = await harness.database.transaction(async (tx) => {
      await lockStock(tx, sale.saleId, new Map([[0, []]]));
      const requested = all.map(cancel);
      const pid = (await tx.query<{ pid: number }>('SELECT pg_backend_pid() AS pid'))[0]!.pid;
      const blocked = async () => {
        await tx.query('SELECT pg_stat_clear_snapshot()');
        return (await tx.query(`SELECT FROM pg_stat_activity WHERE ${pid} = ANY (pg_blocking_pids(pid))`)).length;
      };
      await eventually(async () => expect(await blocked()).toBeGreaterThanOrEqual(2));
      expect(await blocked()).toBeLessThanOrEqual(2);
      expect(await cancel(other)).toEqual(cancelled(other));
      expect(await blocked()).toBeLessThanOrEqual(2);
      return requested;
    });
    expect(await Promise.all(outcomes)).toEqual(all.map((one) => cancelled(one)));
    expect(await harness.units(sale)).toEqual({ held: 0, sold: 0, free: 50 });
  });

  it("answers NOT_FOUND for another account's order and for reservations that Redis does not have", async () => {
    const placed = await harness.order();
    const stranger = { ...placed, accountId: 'another-account' };
    const unmade = harness.reserved(await harness.sale());
    const reservation = { ...unmade.reservation, lane: 0 };
    for (const outcome of [
      await harness.cancel(stranger),
      await harness.cancel({ ...placed, rid: 'x' }),
      await harness.cancel(unmade),
      await harness.cancel({ ...unmade, accountId: 'another-account' }, { reservation }),
      await harness.cancel(stranger, { reservation: { ...placed.reservation, lane: 0 } }),
      await harness.cancel(unmade, { reservation: { ...reservation, rid: placed.rid } }),
    ])
      expect(outcome).toMatchObject({ ok: false, code: 'NOT_FOUND' });
    expect(await harness.state(placed)).toBe('PENDING');
  });
});
