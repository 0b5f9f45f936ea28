import type { SaleOverview } from '@floodgate/contracts';
import { callOf, eventually, neverStopping } from '@floodgate/platform/testing';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { RemindWinnersJob } from '../../purchase/deadline/remind-winners.job.js';
import { OrderAnnouncer } from '../../purchase/order/order-announcer.js';
import { accepted } from '../../support/accepted.js';
import type { OrderHarness } from '../../support/order-harness.js';
import { operator, startWithRaffles, TestRaffle } from '../../support/raffle-harness.js';

let at: OrderHarness;
beforeAll(async () => {
  at = await startWithRaffles();
}, 30_000);
afterAll(() => at.stop());

const overviewOf = async ({ saleId }: TestRaffle): Promise<SaleOverview> =>
  accepted(await at.service.client.request('getSaleOverview', callOf({ actor: operator, path: { id: saleId } })));

it('the overview follows a raffle from its entries to its end', async () => {
  const raffle = await TestRaffle.open(at, [2]);
  await raffle.crowd(7);
  expect(await overviewOf(raffle)).toMatchObject({ status: 'joining', total: { entered: 7, waiting: 7, left: 2 } });
  const drawn = await raffle.draw();
  accepted(await raffle.withdraw(drawn[3]!));
  await raffle.change({ state: 'PAUSED' });
  await raffle.expire(drawn[0]!);
  expect(await overviewOf(raffle)).toMatchObject({ status: 'paused', total: { waiting: 4, left: 1 } });
  await raffle.change({ state: 'ARMED' });
  const total = { entered: 7, waiting: 3, awaitingPayment: 2, expired: 1, left: 0 };
  await eventually(async () =>
    expect(await overviewOf(raffle)).toMatchObject({ status: 'awaiting-payment', total, items: [total] }),
  );
  await raffle.change({ state: 'ENDED' });
  expect(await overviewOf(raffle)).toMatchObject({ status: 'ended', total });
});

it("a raffle's winners are reminded, and its overview says if most of them don't pay, but suggests no shorter window", async () => {
  const raffle = await TestRaffle.open(at, [3]);
  await raffle.crowd(9);
  const drawn = await raffle.draw();
  const announce = jest.spyOn(at.service.get(OrderAnnouncer), 'paymentDue');
  await at.database.query(
    `WITH aged AS (UPDATE orders SET created_at = now() - interval '9 minutes', pay_by = now() + interval '1 minute' WHERE sale_id = $1)
     UPDATE payment_reminder SET check_at = now() WHERE sale_id = $1`,
    [raffle.saleId],
  );
  await at.service.get(RemindWinnersJob).run(neverStopping);
  expect(announce.mock.calls.flatMap((call) => call[2])).toHaveLength(3);
  for (const winner of drawn.slice(0, 3)) await raffle.expire(winner);
  await eventually(async () =>
    expect((await overviewOf(raffle)).lapsingWins).toEqual({ expired: 3, paid: 0, windowSeconds: expect.any(Number) }),
  );
});
