import { describe, expect, it } from '@jest/globals';
import type { View } from '@floodgate/contracts';
import { settlementEnding, settlementLines } from './settlement-commands.js';

const settlement: View.SettlementView = {
  id: 'set-1',
  provider: 'sandbox',
  day: '2026-11-27',
  state: 'different',
  problem: null,
  startedAt: '2026-11-28T00:00:00.000Z',
  finishedAt: '2026-11-28T00:00:01.000Z',
  payments: { there: 3, here: 2 },
  counts: { 'not-here': 1 },
  differences: [
    {
      kind: 'not-here',
      paymentId: 'pay-1',
      orderId: 'S.1',
      here: 'no such payment',
      there: '250 GBP captured, 0 refunded',
    },
  ],
  nextCursor: null,
};

describe('the comparison of payments', () => {
  it.each([
    ['equal', 'done'],
    ['different', 'refused'],
    ['unknown', 'unknown'],
    ['running', 'unknown'],
  ] as const)('that is %s ends %s', (state, ending) => {
    expect(settlementEnding(state)).toBe(ending);
  });

  it('prints every difference, and then the verdict', () => {
    expect(settlementLines(settlement)).toEqual([
      "sandbox, 2026-11-27: 3 payments in the provider's book, 2 in ours (comparison set-1)",
      'not-here: payment pay-1, order S.1: here no such payment; there 250 GBP captured, 0 refunded',
      'not-here 1',
      'verdict: different',
    ]);
    expect(
      settlementLines({ ...settlement, state: 'unknown', problem: 'away', counts: {}, differences: [] }).at(-1),
    ).toBe('verdict: unknown, away');
  });
});
