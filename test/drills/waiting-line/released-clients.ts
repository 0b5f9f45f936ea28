import { setTimeout as pause } from 'node:timers/promises';
import { expect } from '@jest/globals';
import type { Client } from '@floodgate/client';
import { loadClient, releasesWithClient, type ReleasedClient } from '../../released/clients.js';
import type { Api } from '../../support/api.js';
import type { Habit } from './crowd.js';
import { attemptOf } from '../servers/troubled-sale.js';
import { drawnSale, patiently } from './drawn-sale.js';

const buyersPerRelease = 3;
/** They stand between the others, whose attempts then wait for them. */
const gone = 30;

/** Sells one unit to each buyer with a released client, and the last one to a program that does not know the line. */
export async function expectReleasedClientsBuy(gateways: Api[]): Promise<void> {
  const buyers: (ReleasedClient & { release: string; client: Client })[] = [];
  for (const release of releasesWithClient) {
    const code = await loadClient(release);
    for (let nth = 0; nth < buyersPerRelease; nth++) {
      const api = gateways[nth % gateways.length]!;
      const { token } = api.buyer();
      buyers.push({ release, ...code, client: code.createClient({ url: api.run.gatewayUrl, token: () => token }) });
    }
  }
  const sale = await drawnSale(
    gateways,
    [buyers.length + 1],
    ([itemId]) => Array.from({ length: gone }, (): Habit => ({ itemId: itemId!, kind: 'gone' })),
    (saleId) => Promise.all(buyers.map(({ lineWatch, client }) => lineWatch(client, saleId).look())),
  );
  try {
    const itemId = sale.itemIds[0]!;
    await pause(sale.opensAtMs - Date.now());
    const signal = AbortSignal.timeout(patiently.timeoutMs);
    const [response, ...results] = await Promise.all([
      attemptOf(gateways[0]!.buyer(), { id: sale.id, items: [{ id: itemId, skuId: '' }] }).then((send) => send()),
      ...buyers.map(async ({ release, reserve, lineWatch, client }) => {
        const result = await reserve(client, sale.id, [{ itemId, quantity: 1 }], { signal });
        await lineWatch(client, sale.id).look();
        return { release, outcome: result.ok || result.code, number: lineWatch(client, sale.id).place?.number };
      }),
    ]);
    expect(results).toEqual(buyers.map(({ release }) => ({ release, outcome: true, number: expect.any(Number) })));
    expect(response).toMatchObject({ status: 202 });
  } finally {
    await sale.close();
  }
}
