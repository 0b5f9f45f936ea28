import { same } from '../waiting.js';
import { compareEntry } from './agreement.js';
import { acceptNewPrice } from './entry-acts.js';
import { priceRise, prices, type Buyer } from './queue-records.js';
import { asAccount, type QueueAct, type QueueScene } from './queue-scene.js';
import { admitReturn, changePrices } from './staff-acts.js';
import { wish } from './token-acts.js';

/** A price correction and a new delivery. Every walk ends with them, because random acts would rarely come in this order. */
export const demandActs: readonly Omit<QueueAct, 'weight'>[] = [
  { play: takeRiseBack },
  { play: wish },
  { play: raiseWishedPrice },
  { play: repriceWaitlist },
  { play: restockAll, serves: 'a previewed restock is allocated' },
  { play: acceptNewPrice },
];

const wishersOf = ({ records }: QueueScene): Buyer[] =>
  records.waiting.filter(({ request }) => request.maxTotal === Infinity);

async function takeRiseBack(scene: QueueScene): Promise<string | null> {
  return scene.records.items.some(({ title, price }) => price > prices[title]) ? changePrices(scene) : null;
}

async function raiseWishedPrice(scene: QueueScene): Promise<string | null> {
  const wished = wishersOf(scene).at(-1)?.request.items[0]!.itemId;
  const item = scene.records.items.find(({ itemId }) => itemId === wished);
  return item ? changePrices(scene, item) : null;
}

async function repriceWaitlist(scene: QueueScene): Promise<string> {
  const { caller, cast, records, reached, saleId } = scene;
  const at = [saleId];
  await caller.must(cast.merchant, 'repriceWaitlist', { at });
  for (const buyer of wishersOf(scene)) {
    const { items } = buyer.request;
    const total = records.totalOf(items);
    const { title, price } = records.items.find(({ itemId }) => itemId === items[0]!.itemId)!;
    const { skipReason } = await caller.read(asAccount(buyer), 'getQueueEntry', { at });
    // A wish made within ten seconds of a rise still got the lower price. The model has no clock, so it allows both.
    if (price > prices[title] && (buyer.wishedTotal! < total || skipReason === 'price-changed')) {
      records.enter(buyer, { items, maxTotal: total - priceRise });
      reached.add('a wish is asked to accept a new price');
    }
    await caller.until(() => compareEntry(scene, buyer));
  }
  return 'the merchant asks the waitlist to accept the current prices';
}

export async function restockAll(scene: QueueScene): Promise<string | null> {
  const { caller, cast, dice, records, saleId } = scene;
  const items = records.items.map(({ itemId }) => ({ itemId, quantity: dice.pick([1, 3, 8])! }));
  if (records.hasEnded || !admitReturn(scene, items)) return null;
  const request = { at: [saleId], body: { items, reason: 'Walk' } };
  records.model.addUnits(items);
  const expected = records.model.orders.slice(records.orders.length).map((order) => records.describe(order.items));
  await caller.until(async () => {
    const { preview } = await caller.must(cast.merchant, 'restockSale', { ...request, query: { dryRun: 'true' } });
    const previewed = preview.orders.map((order: any) => records.describe(order.items));
    same('a dry run lists the orders of the model', records.describe(items), previewed, expected);
  });
  await caller.must(cast.merchant, 'restockSale', request);
  return `the merchant adds ${records.describe(items)}`;
}
