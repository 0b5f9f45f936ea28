import { expectStatus } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { Counter, gbp, patience } from './counter.js';
import type { Scene } from './scene.js';

/** Creates a sold-out sale with a drawn line. Its waitlist was joined in reverse, so rank and arrival disagree. */
export async function rankedWaitlistSeed(scene: Scene): Promise<void> {
  const { api } = scene;
  await scene.act('operator', 'PUT', '/switches/line.draw-seconds', { value: 2 });
  const opensAt = new Date(Date.now() + 12_000).toISOString();
  const shop = await Counter.open(scene, 'ranked-waitlist', [{ quota: 1 }], { opensAt, returns: 'list' });
  const { saleId } = shop;
  const { token: entryToken } = await join(scene, saleId, 'ranked-1');
  await scene.untilFound('SELECT FROM orders.sale_draw WHERE sale_id = $1', [saleId]);
  const latecomers = ['ranked-2', 'ranked-3', 'ranked-4'];
  for (const name of latecomers) await join(scene, saleId, name);
  const buyer = api.buyer('ranked-1');
  const { reservationId: id } = await eventually(
    async () => expectStatus(202, await buyer.reserve(saleId, shop.items([1]), { entryToken, key: 'once' })),
    patience,
  );
  await scene.name('ranked-1', { buyer, id }).buyer.until(id, ['ORDERED']);
  const body = { items: shop.items([1]), maxTotal: gbp(100_000) };
  for (const name of latecomers.toReversed()) {
    const request = { token: api.as(name, 'buyer'), body };
    await eventually(
      async () => expectStatus(200, await api.call('POST', `/v1/sales/${saleId}/wishes`, request)),
      patience,
    );
  }
  await scene.untilFound('SELECT FROM orders.last_place WHERE sale_id = $1', [saleId]);
}

/** Creates a line whose draw is still to come. */
export async function undrawnLineSeed(scene: Scene): Promise<void> {
  const { saleId } = await Counter.draft(scene, 'undrawn-line', [{ quota: 1 }], { opensAt: '2098-01-01T00:00:00Z' });
  await scene.act('merchant', 'POST', `/sales/${saleId}/submit`);
  await scene.act('approver', 'POST', `/sales/${saleId}/approve`);
  for (const name of ['undrawn-1', 'undrawn-2']) await join(scene, saleId, name);
}

/** Takes a rank with an entry token, as the clients of 1.0 and 1.1 do. */
export function join({ api }: Scene, saleId: string, name: string): Promise<{ token: string }> {
  const request = { token: api.as(name, 'buyer'), body: { join: true } };
  return eventually(
    async () => expectStatus(200, await api.call('POST', `/v1/sales/${saleId}/entry-token`, request)),
    patience,
  );
}
