import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import { expectStatus, type ApiResponse } from '../../support/api.js';
import type { LiveSale } from './live-sale.js';

const buyersAtOnce = 16;

/** Lets new buyers act until `signal` aborts. @returns what became of each */
async function inCrowd<T>(signal: AbortSignal, act: () => Promise<T>): Promise<T[]> {
  const results: T[] = [];
  const oneAfterAnother = async (): Promise<void> => {
    while (!signal.aborted) results.push(await act());
  };
  await Promise.all(Array.from({ length: buyersAtOnce }, oneAfterAnother));
  return results;
}

/** Crowds in which nearly every request is refused, through no fault of the platform. */
export const harmlessCrowds: Record<string, (at: LiveSale, signal: AbortSignal) => Promise<void>> = {
  async 'a rush on a sold-out sale'({ api }, signal) {
    const sale = await api.armedSale([{ quota: 20 }]);
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    const outcomes = await inCrowd(signal, async () => {
      const { status, body } = await api.buyer().reserveUntilDecided(sale.id, items);
      return status === 202 ? 'won' : (body.code as string);
    });
    expect(outcomes.filter((outcome) => outcome === 'won')).toHaveLength(20);
    expect(outcomes.filter((outcome) => outcome === 'SOLD_OUT').length).toBeGreaterThan(500);
  },

  async 'buyers who send nonsense'({ api, sale }, signal) {
    const entry = `/v1/sales/${sale.id}/queue-entry`;
    const responses = await inCrowd(signal, (): Promise<ApiResponse[]> => {
      const buyer = api.buyer();
      const { token } = buyer;
      return Promise.all([
        api.call('PUT', entry, { token, body: '{"items": [' }),
        api.call('PUT', entry, { token, body: { items: [{ itemId: '999', quantity: 1 }] } }),
        api.call('PUT', entry, { token: 'nonsense', body: { items: [] } }),
        buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }], { entryToken: 'nonsense' }),
        buyer.startPayment(randomUUID()),
      ]);
    });
    expect(responses.length).toBeGreaterThan(100);
    expect(responses.flat().filter(({ status }) => status < 400 || status >= 500)).toEqual([]);
  },

  async 'buyers whose cards are declined'({ api }, signal) {
    const sale = await api.armedSale([{ quota: 5_000 }]);
    let declined = 0;
    for (; !signal.aborted; declined++) {
      const buyer = api.buyer();
      const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
      const { reservationId: id } = expectStatus(202, await buyer.reserveUntilDecided(sale.id, items));
      await buyer.until(id, ['ORDERED']);
      const { redirectUrl } = expectStatus(201, await buyer.startPayment(id));
      expect(await buyer.settle(redirectUrl, { outcome: 'decline' })).toBe(202);
    }
    // More than the buyers who paid in the live sale meanwhile.
    expect(declined).toBeGreaterThan(25);
  },
};
