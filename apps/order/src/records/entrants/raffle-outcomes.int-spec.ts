import { callOf } from '@floodgate/platform/testing';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { accepted } from '../../support/accepted.js';
import type { OrderHarness } from '../../support/order-harness.js';
import { startWithRaffles, TestRaffle } from '../../support/raffle-harness.js';

let at: OrderHarness;
beforeAll(async () => {
  at = await startWithRaffles();
}, 60_000);
afterAll(() => at.stop());

it('support finds each entrant of a raffle, with the outcome that the buyer sees', async () => {
  const raffle = await TestRaffle.open(at, [1]);
  const accounts = await raffle.crowd(3);
  const outcomeOf = async (accountId: string) => {
    const { entries } = accepted(await at.service.client.request('tell-person', { accountId, saleId: null }));
    const own = { actor: { accountId, roles: ['buyer'] }, path: { saleId: raffle.saleId } };
    expect([accepted(await at.service.client.request('explainPlace', callOf(own))).entry]).toEqual(entries);
    return entries![0]!;
  };
  expect(await outcomeOf(accounts[0]!)).toMatchObject({
    saleTitle: raffle.sale.title,
    kind: 'raffle',
    items: [{ title: 'Size 1' }],
    reason: 'awaiting-draw',
  });

  await raffle.close();
  await raffle.draw();
  await raffle.until(async () => expect(await raffle.states(accounts)).toContain('WON'));
  const [winner, loser, leaver] = (await Promise.all(accounts.map(outcomeOf))).sort((a, b) => a.rank! - b.rank!);
  expect(winner).toMatchObject({ reason: 'awaiting-payment', orderId: expect.any(String) });
  expect(loser).toMatchObject({ reason: 'not-drawn', rank: 2, isWaiting: true });
  await at.database.query(`UPDATE sale_item SET pulled_by = 'merchant' WHERE sale_id = $1`, [raffle.saleId]);
  expect(await outcomeOf(loser!.accountId)).toMatchObject({ reason: 'item-removed' });
  await raffle.withdraw(leaver!.accountId);
  expect(await outcomeOf(leaver!.accountId)).toMatchObject({ reason: 'left', isWaiting: false });
  await raffle.change({ state: 'WITHDRAWN' });
  expect(await outcomeOf(loser!.accountId)).toMatchObject({ reason: 'sale-cancelled', isWaiting: false });
}, 60_000);
