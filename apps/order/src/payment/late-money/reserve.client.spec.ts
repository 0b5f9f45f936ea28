import type { RequestClient } from '@floodgate/platform';
import { expect, it } from '@jest/globals';
import type { Reacquisition } from '../money-records/reacquisition.store.js';
import { ReserveClient } from './reserve.client.js';

it.each([
  ['held', ['reserved', 'replayed']],
  ['refused', ['sold-out', 'limit-reached', 'ended', 'item-not-found', 'key-reused', 'gated']],
  ['unknown', ['not-open', 'paused', 'overloaded', 'unavailable', 'outcome-unknown']],
])('the units for late money are %s after %j', async (response, words) => {
  const late = { items: [{ itemId: 'Sale1-1', quantity: 1 }] } as Reacquisition;
  for (const word of words) {
    const seckill = { request: () => Promise.resolve({ results: [{ word }] }) } as unknown as RequestClient;
    expect(await new ReserveClient(seckill).reserve(late)).toEqual({ answer: response, word });
  }
});
