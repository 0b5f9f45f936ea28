import { randomUUID } from 'node:crypto';
import { testUrl } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import type { Redis } from 'ioredis';
import { connectRedis } from '../../support/private-redis.js';
import { lineKeysOf } from '../line-keys.js';
import { ClaimStore } from './claim.store.js';
import { decideTurns } from './claims.js';

const saleId = randomUUID();
const nowMs = Date.now();
let redis: Redis;
let store: ClaimStore;
beforeAll(async () => {
  redis = await connectRedis(testUrl('TEST_REDIS_URL'));
  store = new ClaimStore(redis);
});
afterAll(() => redis.quit());
// Three numbers are called, and the time of number 1 is over.
beforeEach(async () => {
  const line = { calledTo: 3, settledTo: 1, last: 3, calls: `3:${nowMs + 3_000}`, recallUntilMs: 1, closesAtMs: nowMs };
  await redis.hset(lineKeysOf(saleId).line, line);
});
afterEach(() => redis.del(...Object.values(lineKeysOf(saleId))));

/** What this number may do if it asks for one mug, while so many are available. */
async function turnOf(number: number, available: number): Promise<string> {
  const place = { pseudonym: `P${number}`, number, joinedAtMs: 0, hasReserved: false };
  const claims = await store.claim(saleId, [{ rid: `R${number}`, items: 'mug:1', place }], nowMs);
  return decideTurns(claims!, new Map([['mug', { available, moving: 0, mayReturn: false, limit: 1 }]]))[0]!.word;
}

describe('a late buyer', () => {
  it('comes first while no higher number was served', async () => {
    expect(await turnOf(1, 1)).toBe('reserve');
  });

  it('leaves the last unit to a buyer in time, whom a higher number has passed', async () => {
    expect(await turnOf(3, 2)).toBe('reserve');
    await store.settle(saleId, {
      outcomes: [{ pseudonym: 'P3', rid: 'R3', outcome: 'reserved', number: 3, rank: 3, itemIds: ['mug'] }],
    });
    expect([await turnOf(1, 1), await turnOf(2, 1)]).toEqual(['waits', 'reserve']);
  });

  it('leaves the last unit also while another process still serves that higher number', async () => {
    expect([await turnOf(3, 2), await turnOf(1, 2), await turnOf(2, 2)]).toEqual(['reserve', 'waits', 'reserve']);
  });
});
