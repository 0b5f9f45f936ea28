import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { Actor } from '../caller.js';
import { asBuyer, newBuyer, type Scene } from '../purchase.js';
import { awaited, demand } from '../waiting.js';
import { hourMs, timeOf, yuan } from '../world.js';
import { act, pick } from './act.js';

const tomorrow = { name: "a neighbour's sessions for tomorrow" };

export const salesFileActs = [
  act({
    does: 'a nightly job applies %, and then a changed file',
    weight: 0.5,
    sends: ['allowSelfPublishing', 'applySales', 'putQueueEntry', 'withdrawSale', 'forbidSelfPublishing'],
    on: () => [tomorrow],
    play: applyAndChange,
  }),
];

/** The walk's own sessions have no reference and are armed before its first act, so the file belongs to another merchant. */
async function applyAndChange(scene: Scene, _: unknown, die: number): Promise<string> {
  const { caller, cast } = scene;
  const account = `${scene.name}-${randomUUID().slice(0, 8)}`;
  const merchant: Actor = { account, role: 'merchant' };
  const stock = pick([1, 3, 4, 5], die);
  const fileOf = filesOf(account, stock);
  await caller.must(cast.operator, 'allowSelfPublishing', { at: [account] });
  const { sales } = await caller.must(merchant, 'applySales', { body: fileOf(500, 2, 'dropped') });
  const ids: string[] = sales.map(({ saleId }: any) => saleId);
  await join(scene, ids[0]!);

  const body = fileOf(400, 3, 'added');
  await caller.until(async () => {
    const { status, body: answer } = await caller.send(merchant, 'applySales', { body, query: { dryRun: 'true' } });
    awaited(status === 409, 'a product with entries is dropped only by force', JSON.stringify(answer));
  });
  await caller.must(merchant, 'applySales', { body, query: { forceDrop: 'true' } });
  const again = await caller.must(merchant, 'applySales', { body });
  const isUnchanged = again.sales.every(
    (one: any, at: number) => one.outcome === 'unchanged' && one.saleId === ids[at],
  );
  demand(isUnchanged, 'a repeated file changes nothing', JSON.stringify(again));

  const quotas = [Math.min(3, stock), Math.max(0, stock - 3)];
  for (const [at, id] of ids.entries()) {
    const { items } = await caller.read(merchant, 'getAdminSale', { at: [id] });
    const found = items.map(({ title, price, quota }: any) => `${quota} ${title} for ${price.amount}`);
    const expected = [`${quotas[at]} kept for 400`, '3 added for 400'];
    demand(isDeepStrictEqual(found, expected), 'sales follow their file, within the stock', found.join());
    await caller.must(cast.operator, 'withdrawSale', { at: [id] });
  }
  // The repetition of a request whose response was lost gets 404.
  await caller.send(cast.operator, 'forbidSelfPublishing', { at: [account] });
  return `${quotas.join(' and ')} of ${stock} units`;
}

/** Two sessions that share the stock of one product, and have a second product without a limit. */
function filesOf(account: string, units: number) {
  const nowMs = Date.now();
  return (price: number, quota: number, second: string) => ({
    sales: [24, 25].map((hour) => ({
      reference: `at-${hour}`,
      activity: { reference: 'daily', title: 'Daily' },
      terms: {
        title: 'Tomorrow',
        opensAt: timeOf(nowMs + hour * hourMs),
        closesAt: timeOf(nowMs + (hour + 1) * hourMs),
        challenge: 'none',
        items: ['kept', second].map((title) => ({
          skuId: `${account}-${title}`,
          title,
          kind: 'goods',
          price: yuan(price),
          quota,
        })),
      },
    })),
    stock: { countedAt: timeOf(nowMs), items: [{ skuId: `${account}-kept`, units }] },
  });
}

/** A buyer joins the queue for the second product. */
async function join(scene: Scene, saleId: string): Promise<void> {
  const { caller } = scene;
  const buyer = asBuyer(newBuyer(scene));
  const { items } = await caller.read(null, 'getSale', { at: [saleId] });
  await caller.until(async () => {
    const body = { items: [{ itemId: items[1].id, quantity: 1 }] };
    const entry = await caller.send(buyer, 'putQueueEntry', { at: [saleId], body });
    awaited(entry.isAccepted, 'buyers can join the queue of an approved sale', JSON.stringify(entry.body));
  });
}
