import { reachClose, type TicketSale } from '../../after-the-close/closed-sale.js';
import { awaited, demand } from '../waiting.js';
import { hourMs, timeOf } from '../world.js';
import type { QueueScene } from './queue-scene.js';

const rule = 'a sale and its copies with the remaining stock never sell the same unit';
const startingNow = () => ({ opensAt: timeOf(Date.now()), closesAt: timeOf(Date.now() + hourMs) });

/** Two colleagues copy the sale, and a third copies one of their copies. */
export async function copyRemainder({ caller, cast, records, saleId }: QueueScene): Promise<string> {
  const publishCopy = async (originalId: string): Promise<void> => {
    const body = { ...startingNow(), units: 'left' };
    const { id } = await caller.must(cast.merchant, 'copySale', { at: [originalId], body });
    await caller.must(cast.merchant, 'publishSale', { at: [id] });
    records.copyIds.push(id);
  };
  await publishCopy(saleId);
  await publishCopy(saleId);
  await publishCopy(records.copyIds[0]!);
  return 'the merchant publishes three copies with the remaining stock';
}

const readSales = ({ caller, cast }: QueueScene, ids: readonly string[]) =>
  Promise.all(ids.map((id) => caller.read(cast.merchant, 'getAdminSale', { at: [id] })));

/** A waitlist that has served everyone is over, and then the copies may open. */
export async function checkCopyWaits(scene: QueueScene): Promise<null> {
  if (scene.records.hasEnded) return null;
  for (const { state } of await readSales(scene, scene.records.copyIds))
    demand(state === 'APPROVED', rule, 'a copy is armed beside the waitlist');
  return null;
}

/** Ends the sale, or its waitlist. The copies must have waited for that. Cancelling those that open frees the units for the others. */
export async function endSelling(scene: QueueScene): Promise<void> {
  const { caller, cast, records, saleId } = scene;
  await checkCopyWaits(scene);
  await caller.must(records.hasClosed ? cast.merchant : cast.operator, 'closeSale', { at: [saleId] });
  for (let ids = records.copyIds; ids.length > 0;) {
    const open = await checkOpenCopies(scene, ids);
    const cancelled = open.length > 0 ? open : ids;
    for (const id of cancelled) await caller.must(cast.operator, 'withdrawSale', { at: [id] });
    ids = ids.filter((id) => !cancelled.includes(id));
  }
}

/** Waits until each copy is open or has found no free units. Together, the open ones may offer only what the model has left. */
async function checkOpenCopies(scene: QueueScene, ids: readonly string[]): Promise<string[]> {
  const { caller, records, reached } = scene;
  const open = await caller.until(async () => {
    const copies = await readSales(scene, ids);
    const opened = copies.filter(({ state }) => state === 'OPEN');
    const reasons = ['Nothing is left', ...opened.map(({ id }) => id)];
    for (const { state, armError } of copies) {
      const isSettled = state === 'OPEN' || reasons.some((reason) => armError?.includes(reason));
      awaited(isSettled, 'a copy opens when units are free', armError);
    }
    return opened;
  });
  for (const [nth, { itemId, title }] of records.items.entries()) {
    const left = records.model.freeUnits(itemId);
    const offered = open.reduce((sum, { items }) => sum + items[nth].quota, 0);
    demand(offered <= left, rule, `the copies offer ${offered} of ${title}, and ${left} are left`);
  }
  if (open.length > 0) reached.add('a copy takes over the remaining stock');
  return open.map(({ id }) => id);
}

/** The model knows only goods, so this plays on a second sale. */
export async function moveCodesAfterClose(
  { caller }: QueueScene,
  sale: TicketSale,
  spare: { units: number; codes: number },
): Promise<void> {
  const { saleId, spareId, cast } = sale;
  await reachClose(caller, sale);
  const copy = await caller.must(cast.merchant, 'copySale', {
    at: [saleId],
    body: { ...startingNow(), units: 'planned' },
  });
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
