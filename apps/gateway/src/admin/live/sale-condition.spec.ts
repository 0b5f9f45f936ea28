import { expect, it } from '@jest/globals';
import { conditionOf, type SaleFacts } from './sale-condition.js';

const fine: SaleFacts = {
  state: 'OPEN',
  isBeforeOpening: false,
  isEnabled: true,
  isCacheCurrent: true,
  isSelling: true,
  left: 100,
  mayReturn: true,
  undecidedMs: 40,
  line: null,
  refused: {},
  reservations: 200,
};
const line = { waiting: 500, isCalling: true, stillMs: 0 };

it.each<[string, Partial<SaleFacts>]>([
  ['selling', {}],
  ['selling', { refused: { SOLD_OUT: 5_000, 'RATE_LIMITED account': 900 } }],
  ['selling', { line }],
  ['selling late-orders', { undecidedMs: 5_000 }],
  ['selling crowded', { refused: { OVERLOADED: 40, SOLD_OUT: 200 } }],
  ['selling', { refused: { OVERLOADED: 40, SOLD_OUT: 2_000 } }],
  ['selling', { refused: { OVERLOADED: 3 } }],
  ['selling quiet', { reservations: 0 }],
  ['waiting opening', { isBeforeOpening: true, state: 'ARMED', isSelling: false }],
  ['waiting paused', { state: 'PAUSED', isSelling: false }],
  ['waiting sold-out', { left: 0 }],
  ['waiting line-stopped', { line: { ...line, isCalling: false, stillMs: 60_000 } }],
  ['selling', { line: { ...line, isCalling: false, waiting: 0 } }],
  ['still switched-off', { isEnabled: false, reservations: 0 }],
  ['still not-armed', { state: 'APPROVED', isSelling: false }],
  ['still no-news', { isCacheCurrent: false, isSelling: false }],
  ['still redis', { isSelling: false, undecidedMs: 60_000 }],
  ['still postgres', { undecidedMs: 30_000, left: 0 }],
  ['still line', { line: { ...line, stillMs: 5_000 } }],
  ['still refused', { reservations: 0, refused: { ENTRY_TOKEN_INVALID: 19, UNAVAILABLE: 1 } }],
  ['selling', { reservations: 1, refused: { ENTRY_TOKEN_INVALID: 200 } }],
  ['selling', { reservations: 0, refused: { 'LIMIT_REACHED item': 200, BUYER_BLOCKED: 100 } }],
  ['over sold-out', { left: 0, mayReturn: false }],
  ['over ended', { state: 'ENDED', left: 0, isSelling: false }],
  ['over withdrawn', { state: 'WITHDRAWN', isBeforeOpening: true }],
])('a sale is %s if %j', (condition, facts) => {
  const { is, why } = conditionOf({ ...fine, ...facts });
  expect(why === null ? is : `${is} ${why}`).toBe(condition);
});
