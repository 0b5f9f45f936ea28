import type { QueueAct, QueueScene } from './queue-scene.js';
import { addUnits, pause, resume } from './staff-acts.js';

/**
 * The item that most buyers wait for is pulled, restocked and restored. The sale pauses while its orders are cancelled, because they end
 * in any sequence, and that would decide who gets their other items.
 */
export function recallActsOf({ records }: QueueScene): readonly Omit<QueueAct, 'weight'>[] {
  if (records.hasClosed) return [];
  const demandFor = ({ itemId }: { itemId: string }): number => records.model.waitingFor(itemId).length;
  const { itemId, title } = records.items.toSorted((a, b) => demandFor(b) - demandFor(a))[0]!;
  const body = { itemIds: [itemId], reason: 'Walk' };
  const pull = async ({ caller, cast, saleId }: QueueScene): Promise<string> => {
    await caller.must(cast.merchant, 'pullProducts', { at: [saleId], body });
    records.model.change({ isPulled: (one) => one === itemId });
    for (const order of records.model.unpaid)
      if (order.items.some((item) => item.itemId === itemId)) records.model.end(order);
    return `the merchant pulls the ${title}`;
  };
  const restore = async ({ caller, cast, saleId }: QueueScene): Promise<string> => {
    await caller.must(cast.merchant, 'restoreProducts', { at: [saleId], body });
    records.model.change({ isPulled: () => false });
    return `the merchant restores the ${title}`;
  };
  const restock = (scene: QueueScene) => addUnits(scene, { itemId, quantity: 1 });
  return [pause, pull, resume, restock, restore].map((play) => ({ play }));
}
