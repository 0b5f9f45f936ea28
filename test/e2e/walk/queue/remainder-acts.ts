import { reachClose, type TicketSale } from '../../after-the-close/closed-sale.js';
import { awaited, demand } from '../waiting.js';
import { hourMs, timeOf } from '../world.js';
import type { QueueScene } from './queue-scene.js';

const rule = 'a sale and its copy with the remaining stock never sell the same unit';
const startingNow = () => ({ opensAt: timeOf(Date.now()), closesAt: timeOf(Date.now() + hourMs) });

export async function copyRemainder(scene: QueueScene): Promise<string> {
  const { caller, cast, records, saleId } = scene;
  const copy = await caller.must(cast.merchant, 'copySale', {
    at: [saleId],
    body: { ...startingNow(), units: 'left' },
  });
  await caller.must(cast.merchant, 'publishSale', { at: [copy.id] });
  records.copyId = copy.id;
  return 'the merchant publishes a copy with the remaining stock';
}

/** A waitlist that has served everyone is over, and then the copy may open. */
export async function checkCopyWaits({ caller, cast, records }: QueueScene): Promise<null> {
  if (!records.copyId || records.hasEnded) return null;
  const { state } = await caller.read(cast.merchant, 'getAdminSale', { at: [records.copyId] });
  demand(state === 'APPROVED', rule, 'the copy is armed beside the waitlist');
  return null;
}

/** Ends the sale, or its waitlist. A copy must have waited for that, and may then offer only what the model has left. */
export async function endSelling(scene: QueueScene): Promise<void> {
  const { caller, cast, records, reached, saleId } = scene;
  await checkCopyWaits(scene);
  await caller.must(records.hasClosed ? cast.merchant : cast.operator, 'closeSale', { at: [saleId] });
  if (!records.copyId) return;
  const { items, state } = await caller.until(async () => {
    const copy = await caller.read(cast.merchant, 'getAdminSale', { at: [records.copyId!] });
    const isEmpty = copy.items.every(({ quota }: any) => quota === 0);
    awaited(copy.state === 'OPEN' || isEmpty, 'a copy opens when its original is over', copy.armError);
    return copy;
  });
  for (const [nth, { itemId, title }] of records.items.entries()) {
    const left = records.model.freeUnits(itemId);
    demand(items[nth].quota <= left, rule, `the copy offers ${items[nth].quota} of ${title}, and ${left} are left`);
  }
  if (state === 'OPEN') reached.add('a copy takes over the remaining stock');
  await caller.must(cast.operator, 'withdrawSale', { at: [records.copyId] });
}

/** The model knows only goods, so this plays on a second sale. */
export async function moveCodesAfterClose(
  { caller }: QueueScene,
  sale: TicketSale,
  spare: { units: number; codes: number },
): Promise<void> {
  const { saleId, spareId, cast } = sale;
  await reachClose(caller, sale);
  const copy = await caller.must(cast.merchant, 'copySale', { at: [saleId], body: startingNow() });
  const move = async (): Promise<number> => {
    await caller.must(cast.merchant, 'moveCodes', {
      at: [saleId, spareId],
      body: { to: { saleId: copy.id, itemId: copy.items[1].id } },
    });
    return (await caller.read(cast.merchant, 'getCodePool', { at: [saleId, spareId] })).free;
  };
  const kept = await move();
  demand(
    kept === Math.min(spare.units, spare.codes),
    'units that a waitlist can sell keep their codes',
    `${kept} of ${JSON.stringify(spare)}`,
  );
  await caller.must(cast.merchant, 'closeSale', { at: [saleId] });
  await caller.until(async () => awaited((await move()) === 0, 'all codes move once the waitlist is over', saleId));
}
