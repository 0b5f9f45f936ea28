import { expect, it } from '@jest/globals';
import { draftSale } from '../../support/sale-samples.js';
import { soundFacts } from '../../support/sound-facts.js';
import type { Sale } from '../sale.js';
import type { MailFacts } from './mail-rows.js';
import { preflight } from './preflight.js';

const draft = draftSale();
const drop: Sale = { ...draft, paymentWindowSeconds: 150, items: [{ ...draft.items[0]!, quota: 2_000 }] };
const paymentRates = [
  { provider: 'wallet', perSecond: 100 },
  { provider: 'stripe', perSecond: 22.5 },
];

function estimates(visitors: number | undefined, changes: Partial<MailFacts> = {}, sale = drop) {
  const mail = {
    sendsMail: true,
    sendsLogins: true,
    perSecond: 20,
    isDown: false,
    lists: null,
    entries: 0,
    ...changes,
  };
  const facts = soundFacts(sale, { mail, stock: { ...soundFacts(sale).stock!, paymentRates } });
  return preflight(sale, facts, sale.opensAtMs - 1, visitors).rows.filter(({ check }) => check.endsWith('-time'));
}

it('warns how long a large crowd takes and says what helps, without stopping the sale', () => {
  expect(estimates(40_000)).toMatchObject([
    { ok: true, warning: expect.stringMatching(/40000 visitors.* 34 minutes.*earlier.*quota.*OpenID Connect/) },
    { ok: true, warning: expect.stringMatching(/2000 winners.* 100 s.*more time to pay/) },
    { ok: true, warning: expect.stringMatching(/2000 winners pay with stripe.* 89 s.*rate limit/) },
  ]);
});

it('gives the times of a small crowd without a warning, and none without a crowd', () => {
  expect(estimates(900).map(({ warning, params }) => warning ?? params?.['seconds'])).toEqual([45, 45, 40]);
  expect(estimates(undefined)).toEqual([]);
});

it("measures the winners' emails against the winners' window", () => {
  expect(estimates(40_000, {}, { ...drop, winnersWindowSeconds: 3_600 })[1]!.params).toMatchObject({ isSlow: false });
});

it("doesn't wait for winners' emails in a first-come sale", () => {
  const rows = estimates(40_000, {}, { ...drop, firstCome: true });
  expect(rows.map(({ check }) => check)).toEqual(['login-time', 'payment-time']);
});

it('says when the email rate is only assumed', () => {
  expect(estimates(1_400, { perSecond: null })[0]!.detail).toContain('100 s at 14 emails per second (assumed');
});

it('finds no wait without email and without online payments', () => {
  const rows = estimates(40_000, { sendsMail: false, sendsLogins: false }, { ...drop, collectByMs: drop.closesAtMs });
  expect(rows.map(({ reason }) => reason)).toEqual(['passed', 'passed']);
});
