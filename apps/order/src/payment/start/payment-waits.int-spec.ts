import { ProviderBusyError } from '@floodgate/payment-providers';
import { Jobs } from '@floodgate/platform';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { OrderHarness, type Placed } from '../../support/order-harness.js';

const minuteMs = 60_000;
let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start();
  await at.service.get(Jobs).stop('sweeper');
});
afterAll(() => at.stop());

const deadlineOf = async (placed: Placed): Promise<number> => (await at.row(placed)).payBy!.getTime();

const setTimeLeft = ({ rid }: Placed, left: string): Promise<unknown> =>
  at.database.query(
    `UPDATE orders SET pay_by = clock_ms() + $2::interval, created_at = now() - interval '10 minutes' WHERE rid = $1`,
    [rid, left],
  );

/** Starts a payment that has to wait. @returns the milliseconds that the order gains */
async function gainOf(placed: Placed, retryAfterMs: number): Promise<number> {
  const beforeMs = await deadlineOf(placed);
  jest.spyOn(at.provider, 'open').mockRejectedValueOnce(new ProviderBusyError('rate limit', retryAfterMs));
  expect(await at.startPayment(placed)).toMatchObject({ code: 'UNAVAILABLE', extra: { retryAfterMs } });
  return (await deadlineOf(placed)) - beforeMs;
}

it('adds the wait to the deadline once, however often the buyer asks', async () => {
  const placed = await at.order();
  expect(await gainOf(placed, 20 * minuteMs)).toBe(20 * minuteMs);
  expect(await gainOf(placed, 15 * minuteMs)).toBe(0);
  expect(Date.parse((await at.payment(placed)).expiresAt)).toBe(await deadlineOf(placed));
});

it('leaves a last-minute buyer a minute after the turn', async () => {
  const placed = await at.order();
  await setTimeLeft(placed, '45 seconds');
  const clickedAtMs = Date.now();
  await gainOf(placed, minuteMs);
  expect(await deadlineOf(placed)).toBeGreaterThanOrEqual(clickedAtMs + 2 * minuteMs);
});

it('extends a deadline by an hour at most', async () => {
  const placed = await at.order();
  expect([await gainOf(placed, 50 * minuteMs), await gainOf(placed, 100 * minuteMs)]).toEqual([
    50 * minuteMs,
    10 * minuteMs,
  ]);
});

it('gives no more time to a buyer who keeps starting new payments', async () => {
  const placed = await at.order();
  for (const minutes of [1, 2, 3]) {
    expect(await gainOf(placed, minutes * minuteMs)).toBeGreaterThan(0);
    await at.database.query(`UPDATE payment SET state = 'CLOSED' WHERE rid = $1`, [placed.rid]);
  }
  expect(await gainOf(placed, 4 * minuteMs)).toBe(0);
});

it('does not revive an expired order', async () => {
  const placed = await at.order();
  await gainOf(placed, 1_000);
  await setTimeLeft(placed, '-1 second');
  expect(await gainOf(placed, minuteMs)).toBe(0);
});
