import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { accept, refuse, refuseUnpaid, type RequestOf, type PlainReason } from '@floodgate/contracts';
import { Shutdown } from '@floodgate/platform';
import type { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import type { Services } from '../services.js';
import { AttemptCounts } from './attempt-counts.js';
import { AttemptTallies } from './attempt-tallies.js';

let counts: AttemptCounts;
let shutdown: Shutdown;
let sent: RequestOf<'record-attempts'>[];
let isAway: boolean;

beforeEach(() => {
  jest.useFakeTimers({ doNotFake: ['nextTick'] });
  sent = [];
  isAway = false;
  shutdown = new Shutdown();
  const request = (_: string, body: RequestOf<'record-attempts'>) => {
    sent.push(body);
    return Promise.resolve(isAway ? refuse('UNAVAILABLE', 'service-unavailable') : accept(null));
  };
  const catalogue = { get: (saleId: string) => (saleId === 'S1' ? {} : undefined) };
  const tallies = new AttemptTallies({ request } as unknown as Services, shutdown);
  counts = new AttemptCounts(catalogue as unknown as SaleCatalogue, tallies);
});
afterEach(() => void jest.useRealTimers());

const soldOut = (itemId: string, remaining = 0, reason: PlainReason = 'item-sold-out') =>
  refuse('SOLD_OUT', reason, { itemId, remaining });

describe('the tally of a sale', () => {
  it('sends its totals once for many attempts, and nothing while none come', async () => {
    for (let nth = 0; nth < 1_000; nth++) counts.count('S1', null);
    counts.count('invented', null);
    await jest.advanceTimersByTimeAsync(5_000);
    counts.count('S1', refuse('RATE_LIMITED', 'account-rate-limited', { scope: 'ip' }));
    await jest.advanceTimersByTimeAsync(60_000);
    expect(sent).toMatchObject([
      { saleId: 'S1', attempts: 1_000 },
      { tallyId: sent[0]!.tallyId, attempts: 1_001, refused: { 'RATE_LIMITED ip': 1 } },
    ]);
  });

  it('has one timer while there are attempts to store, and none afterwards', async () => {
    jest.clearAllTimers();
    for (let nth = 0; nth < 3; nth++) counts.count('S1', null);
    expect(jest.getTimerCount()).toBe(1);
    jest.advanceTimersByTime(5_000);
    await new Promise((resolve) => process.nextTick(resolve));
    expect([sent.length, jest.getTimerCount()]).toEqual([1, 0]);
  });

  it('counts for an item only the attempts that asked for it and found no unit', async () => {
    for (const refusal of [soldOut('S1-2'), soldOut('S1-2'), soldOut('S1-3', 1), soldOut('S1-1', 0, 'sale-sold-out')])
      counts.count('S1', refusal);
    await jest.advanceTimersByTimeAsync(5_000);
    expect([sent[0]!.refused, sent[0]!.missed]).toEqual([{ SOLD_OUT: 4 }, { 'S1-2': 2 }]);
  });

  it('records which limit has refused an attempt', async () => {
    counts.count('S1', refuse('LIMIT_REACHED', 'limit-reached', { scope: 'sale' }));
    counts.count('S1', refuse('LIMIT_REACHED', 'bought-in-other-session', { scope: 'sale', otherSession: true }));
    counts.count('S1', refuseUnpaid(3));
    await jest.advanceTimersByTimeAsync(5_000);
    expect(sent[0]!.refused).toEqual({
      'LIMIT_REACHED sale': 1,
      'LIMIT_REACHED session': 1,
      'LIMIT_REACHED unpaid': 1,
    });
  });

  it('does not change after the end of the sale', async () => {
    counts.count('S1', refuse('SALE_ENDED', 'sale-ended'));
    await jest.advanceTimersByTimeAsync(5_000);
    expect(sent).toEqual([]);
  });

  it('is sent again until it is stored', async () => {
    isAway = true;
    counts.count('S1', null);
    await jest.advanceTimersByTimeAsync(5_000);
    isAway = false;
    await jest.advanceTimersByTimeAsync(120_000);
    expect(sent).toEqual([sent[0], sent[0]]);
  });

  it('is stored when the gateway stops', async () => {
    counts.count('S1', null);
    await shutdown.run('drain');
    expect(sent).toMatchObject([{ attempts: 1 }]);
  });
});
