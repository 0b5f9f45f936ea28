import { expect, it } from '@jest/globals';
import { draftSale } from '../../support/sale-samples.js';
import { soundFacts } from '../../support/sound-facts.js';
import type { Sale } from '../sale.js';
import { preflight, warnings } from './preflight.js';

const nowMs = Date.UTC(2026, 10, 26);
const { closesAtMs, items } = draftSale();
const free = items.map((item) => ({ ...item, price: { ...item.price, amount: 0 } }));

it.each<[string, Partial<Sale>, string]>([
  ['winners have 12 hours', {}, 'decline-ends-win'],
  ['everyone has 12 hours', { winnersWindowSeconds: undefined, paymentWindowSeconds: 43_200 }, 'decline-ends-win'],
  ['buyers can try again', { afterDecline: 'retry' }, 'passed'],
  ['there is only the checkout window', { winnersWindowSeconds: undefined }, 'passed'],
  ['it is a raffle', { mode: 'lottery', entriesCloseAtMs: closesAtMs - 1, paymentWindowSeconds: 43_200 }, 'passed'],
  ['buyers pay at pickup', { collectByMs: closesAtMs }, 'passed'],
  ['nothing is charged', { items: free }, 'passed'],
])('the check of declined payments, if %s', (_, terms, reason) => {
  const sale = draftSale({ winnersWindowSeconds: 43_200, afterDecline: 'release', ...terms });
  const facts = soundFacts(sale);
  const row = preflight(sale, facts, nowMs).rows.find(({ check }) => check === 'declined-payments');
  expect(row).toMatchObject({ ok: true, reason });
  expect(warnings(sale, facts, nowMs).map(({ check }) => check)).not.toContain('declined-payments');
});
