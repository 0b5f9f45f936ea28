import { awaited, same } from '../waiting.js';
import { join } from './entry-acts.js';
import { asAccount, type QueueAct, type QueueScene } from './queue-scene.js';
import { restockForSkipped } from './staff-acts.js';

const undoAct: QueueAct = { weight: 4, play: undo, serves: 'an entry wins after its exclusion is undone' };

/** The merchant publishes alone, so both take effect at once. */
export const exclusionActs: readonly QueueAct[] = [{ weight: 5, play: exclude }, undoAct];

/** A restock passes an excluded buyer. Random acts would rarely come in this order. */
export const exclusionStory: readonly Omit<QueueAct, 'weight'>[] = [
  { play: join },
  { play: exclude },
  { play: restockForSkipped },
  undoAct,
];

/** The winner has one unpaid order and no entry, so the exclusion counts as covering one entry, like the others. */
export async function excludeWinner(scene: QueueScene): Promise<string | null> {
  const { caller, cast, dice, records, saleId } = scene;
  const unpaid = records.orders.filter(({ modelled }) => modelled.state === 'unpaid');
  const order = dice.pick(
    unpaid.filter(({ id, person }) => {
      const buyer = records.buyerOf(person)!;
      const isOnly = unpaid.every((other) => other.id === id || other.person !== person);
      return isOnly && !buyer.exclusion && !records.hasRank(buyer);
    }),
  );
  if (!order) return null;
  const buyer = records.buyerOf(order.person)!;
  const body = { accountIds: [buyer.account], reason: 'Walk', cancelUnpaid: true };
  const { id } = await caller.must(cast.merchant, 'createExclusion', { at: [saleId], body });
  await caller.until(async () => {
    const { cause } = await caller.read(cast.merchant, 'getStaffOrder', { at: [order.id] });
    awaited(cause === 'buyer-excluded', "an exclusion cancels its buyer's unpaid order", `${buyer.name}: ${cause}`);
  });
  buyer.exclusion = { id, isAfterDraw: isAfterDraw(scene) };
  records.exclusions.push(buyer.exclusion);
  order.ending = 'order-cancelled';
  order.isTakenBack = true;
  records.model.end(order.modelled);
  return `the merchant excludes ${buyer.name}, and takes back ${records.describe(order.items)}`;
}

/** A guest and a buyer both read the public counts. */
export async function compareExclusions({ caller, records, saleId }: QueueScene): Promise<void> {
  const { length } = records.exclusions.filter(({ isAfterDraw }) => isAfterDraw);
  const expected =
    length > 0 ? { total: records.exclusions.length, afterDraw: length, entriesAfterDraw: length } : undefined;
  const { queue } = await caller.read(null, 'getSaleStock', { at: [saleId] });
  const { exclusions } = await caller.read(asAccount(records.buyers.at(-1)!), 'explainPlace', { at: [saleId] });
  same('exclusions after the draw stay counted', saleId, exclusions, expected);
  // The stock stops following the queue once its waitlist has ended, when an exclusion can no longer change who wins.
  if (!records.hasEnded) same("the sale's page counts the exclusions", saleId, queue?.exclusions, expected);
}

async function exclude(scene: QueueScene): Promise<string | null> {
  const { caller, cast, dice, records, saleId } = scene;
  const buyer = dice.pick(records.waiting.filter(({ exclusion }) => !exclusion));
  if (!buyer) return null;
  const body = { accountIds: [buyer.account], reason: 'Walk' };
  const { id } = await caller.must(cast.merchant, 'createExclusion', { at: [saleId], body });
  buyer.exclusion = { id, isAfterDraw: isAfterDraw(scene) };
  records.exclusions.push(buyer.exclusion);
  return `the merchant excludes ${buyer.name}`;
}

async function undo(scene: QueueScene): Promise<string | null> {
  const { caller, cast, dice, records, saleId } = scene;
  const buyer = dice.pick(records.buyers.filter(({ exclusion }) => exclusion));
  if (!buyer?.exclusion) return null;
  await caller.must(cast.merchant, 'undoExclusion', { at: [saleId, buyer.exclusion.id], body: { reason: 'Walk' } });
  buyer.exclusion.isAfterDraw = isAfterDraw(scene);
  buyer.exclusion = undefined;
  records.model.change({});
  return `the merchant undoes the exclusion of ${buyer.name}`;
}

const isAfterDraw = ({ reached }: QueueScene): boolean => reached.has('a draw');
