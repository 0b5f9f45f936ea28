import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const records = 'apps/order/src/payment/money-records';
const spec = `${records}/chargebacks.int-spec.ts`;

/** The books follow the money that a bank takes back or returns. */
export const chargebacksMutants: readonly Mutant[] = [
  {
    name: 'lost-dispute-frees-order',
    guard: 'a lost dispute holds the order while units are owed',
    file: `${records}/held-orders.ts`,
    find: "d.state <> 'won'",
    replace: "d.state IN ('inquiry', 'open')",
    test: { path: spec, name: 'holds the order until its units have left' },
  },
  {
    name: 'chargeback-booked-as-refund',
    guard: 'a chargeback is never announced as a refund',
    file: `${records}/chargebacks.ts`,
    find: 'totals.chargedBack === 0',
    replace: 'totals.chargedBack >= 0',
    test: { path: spec, name: 'is not announced as a refund' },
  },
  {
    name: 'receipt-hides-chargeback',
    guard: 'a receipt lists what the bank has taken back',
    file: 'apps/order/src/records/documents/receipt.ts',
    find: 'chargebacks.length > 0',
    replace: 'chargebacks.length < 0',
    test: { path: spec, name: "lowers what the buyer's receipt keeps" },
  },
  {
    name: 'refund-on-top-of-chargeback',
    guard: 'a waiting refund does not return money that the bank has taken back',
    file: `${records}/chargebacks.ts`,
    find: 'shrinkWaiting(tx, paymentId, replaces)',
    replace: 'shrinkWaiting(tx, paymentId, 0)',
    test: { path: spec, name: 'reduces a waiting refund' },
  },
  {
    name: 'reversal-takes-other-chargeback',
    guard: 'a reversal leaves the other lost disputes booked',
    file: `${records}/chargebacks.ts`,
    find: '0) - lostAmount',
    replace: '0) - lostAmount * 0',
    test: { path: spec, name: 'another dispute of the payment stays lost' },
  },
  {
    name: 'reversal-keeps-owed-refund',
    guard: 'a refund that a chargeback replaced is made after the reversal',
    file: `${records}/chargebacks.ts`,
    find: 'await this.refundAgain(tx, paymentId, owed);',
    replace: 'void owed;',
    test: { path: spec, name: 'makes the refund that the chargeback had replaced' },
  },
  {
    name: 'real-refund-reversed',
    guard: 'a real refund is never taken for a chargeback of an earlier release',
    file: `${records}/chargebacks.ts`,
    find: '0) - refunded',
    replace: '0) - refunded * 0',
    test: { path: spec, name: 'an earlier release booked it as a refund' },
  },
  {
    name: 'verifier-trusts-any-reversal',
    guard: 'a closed order keeps no more money than the bank has given back',
    file: 'tools/verify.mjs',
    find: 'amount - refunded <= reinstated',
    replace: 'amount - refunded >= 0',
    test: { path: spec, name: 'explains no more kept money' },
  },
];
