import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { isWaiting } from '../saga/saga.js';
import type { PurchaseWork } from '../steps/purchase.js';

let at: PurchaseFixture;
let sale: string;
beforeAll(async () => {
  at = await PurchaseFixture.start();
  sale = await at.sale({ items: [{ quota: 50, perAccount: 2 }], perAccount: 2 });
});
afterAll(() => at.drop());

const recordsOf = async (rid: string) => ({
  state: await at.statesOf([{ rid }]),
  counters: await at.counters(sale),
  entries: await at.entries(sale, rid),
  usage: await at.database.query('SELECT sum(units)::int AS units FROM account_usage WHERE sale_id = $1', [sale]),
  messages: (await at.database.query('SELECT FROM outbox')).length,
});

type Act = 'run' | 'undo';

/** Ways in which a step fails after it has done its work, which is the worst moment. */
const faults = {
  'an outage': async () => {
    throw new Error('the server goes away');
  },
  'a time-out': async ({ tx }) => {
    await tx.query('SET LOCAL statement_timeout = 50');
    await tx.query('SELECT pg_sleep(30)');
  },
  // For Postgres, this looks the same as a process that is killed before its COMMIT.
  'a killed session': async ({ tx }) => {
    await tx.query('SELECT pg_terminate_backend(pg_backend_pid())');
  },
} as const satisfies Record<string, (work: PurchaseWork) => Promise<void>>;
type Fault = keyof typeof faults;

async function breaking<T>(name: string, act: Act, fault: Fault, work: () => Promise<T>): Promise<T> {
  const step = at.saga.steps.find((one) => one.name === name) as unknown as Record<
    Act,
    (work: PurchaseWork, ...rest: unknown[]) => Promise<unknown>
  >;
  const whole = step[act];
  step[act] = async (shared, ...rest) => {
    await whole(shared, ...rest);
    await faults[fault](shared);
  };
  try {
    return await work();
  } finally {
    step[act] = whole;
  }
}

// it.each needs the table before the database is started.
const { PurchaseSaga } = await import('./purchase.saga.js');
const steps = new PurchaseSaga({} as never, {} as never, {} as never, {} as never, {} as never).steps;
const pivot = steps.findIndex((step) => !step.undo);
const named = (from: number, to: number) => steps.slice(from, to).map((step) => step.name);
const times = (names: readonly string[]) =>
  (Object.keys(faults) as Fault[]).flatMap((fault) => names.map((name) => [fault, name] as const));

describe('the purchase saga on Postgres', () => {
  it.each(times(named(0, pivot).filter((name) => !isWaiting(steps.find((step) => step.name === name)!))))(
    '%s after "%s" changes nothing, and the next delivery creates the order',
    async (fault, name) => {
      const reservation = at.reservation(sale);
      const before = await recordsOf(reservation.rid);
      await expect(breaking(name, 'run', fault, () => at.place(sale, [reservation]))).rejects.toThrow();
      expect(await recordsOf(reservation.rid)).toEqual(before);
      await at.place(sale, [reservation]);
      expect(await at.statesOf([reservation])).toEqual(['PENDING']);
      await at.close(sale, [reservation.rid]);
    },
  );

  it.each(times(named(0, pivot)))(
    '%s in the undo of "%s" changes nothing, and the next try closes the order once',
    async (fault, name) => {
      const untouched = await at.counters(sale);
      const reservation = at.reservation(sale);
      await at.place(sale, [reservation]);
      const before = await recordsOf(reservation.rid);
      await expect(breaking(name, 'undo', fault, () => at.close(sale, [reservation.rid]))).rejects.toThrow();
      expect(await recordsOf(reservation.rid)).toEqual(before);
      expect(await at.close(sale, [reservation.rid])).toHaveLength(1);
      expect(await at.close(sale, [reservation.rid])).toHaveLength(0);
      expect(await at.entries(sale, reservation.rid)).toEqual(['HOLD 1', 'RELEASE 1']);
      expect(await at.counters(sale)).toEqual(untouched);
    },
  );

  it.each(times(named(pivot, steps.length)))(
    '%s after "%s" leaves the order unpaid, and the next event pays it once',
    async (fault, name) => {
      const reservation = at.reservation(sale);
      await at.place(sale, [reservation]);
      const before = await recordsOf(reservation.rid);
      await expect(breaking(name, 'run', fault, () => at.pay(sale, reservation.rid))).rejects.toThrow();
      expect(await recordsOf(reservation.rid)).toEqual(before);
      expect((await at.pay(sale, reservation.rid))?.state).toBe('PAID');
      expect(await at.pay(sale, reservation.rid)).toBeNull();
      expect(await at.close(sale, [reservation.rid])).toEqual([]);
      expect(await at.entries(sale, reservation.rid)).toEqual(['HOLD 1', 'SELL 1']);
    },
  );

  it('gives back the units of a paid order only after a refund', async () => {
    const { free } = await at.counters(sale);
    const reservation = at.reservation(sale);
    await at.place(sale, [reservation]);
    await at.pay(sale, reservation.rid);
    await at.tx((tx) => at.orders.startRefunding(tx, sale, [reservation.rid], 'sale-withdrawn'));
    expect(
      (await at.close(sale, [reservation.rid], 'payment-timeout')).map((order) => [order.state, order.reason]),
    ).toEqual([['CLOSED', 'sale-withdrawn']]);
    expect(await at.entries(sale, reservation.rid)).toEqual(['HOLD 1', 'SELL 1', 'RELEASE 1']);
    expect((await at.counters(sale)).free).toBe(free);
  });

  it('either pays or closes an order if both are tried at the same moment', async () => {
    const all = Array.from({ length: 6 }, () => at.reservation(sale));
    await at.place(sale, all);
    const before = await at.counters(sale);
    const results = await Promise.all(all.flatMap(({ rid }) => [at.pay(sale, rid), at.close(sale, [rid])]));
    const states = await at.statesOf(all);
    const paid = states.filter((state) => state === 'PAID').length;
    expect(states.filter((state) => state === 'CLOSED payment-timeout')).toHaveLength(all.length - paid);
    expect(results.flat().filter(Boolean)).toHaveLength(all.length);
    expect(await at.counters(sale)).toMatchObject({ held: before.held - all.length, sold: before.sold + paid });
  });
});

describe('a repeated act', () => {
  const live = async () => {
    const reservation = at.reservation(sale);
    await at.place(sale, [reservation]);
    return reservation;
  };

  it('does not decide a reservation that has a row', async () => {
    const reservation = await live();
    const before = await recordsOf(reservation.rid);
    await expect(at.place(sale, [reservation])).resolves.toEqual([]);
    expect(await recordsOf(reservation.rid)).toEqual(before);
  });

  it('does not pay a closed order', async () => {
    const { rid } = await live();
    await at.close(sale, [rid]);
    const before = await recordsOf(rid);
    await expect(at.pay(sale, rid)).resolves.toBeNull();
    expect(await recordsOf(rid)).toEqual(before);
  });

  it('does not close a paid order', async () => {
    const { rid } = await live();
    await at.pay(sale, rid);
    const before = await recordsOf(rid);
    await expect(at.close(sale, [rid])).resolves.toEqual([]);
    expect(await recordsOf(rid)).toEqual(before);
  });
});
