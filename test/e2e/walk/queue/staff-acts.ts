import { exchange } from '../caller.js';
import { endTimeToPaySql } from '../time-travel.js';
import { awaited, until } from '../waiting.js';
import { yuan } from '../world.js';
import { priceRise, prices, unitsOf, type Cart, type Item, type Order } from './queue-records.js';
import { changeStock } from './queue-sale.js';
import { asAccount, type QueueAct, type QueueScene } from './queue-scene.js';

type Ending = Order['ending'];

export const orderEndings: readonly QueueAct[] = [
  { weight: 4, play: (scene) => endOrder(scene, cancel), serves: 'a cancelled order is allocated' },
  { weight: 3, play: (scene) => endOrder(scene, expire), serves: 'an expired order is allocated' },
  { weight: 3, play: (scene) => endOrder(scene, payAndRefund), serves: 'a refunded order is allocated' },
];

/** What frees units, and what changes who may have them. */
export const staffActs: readonly QueueAct[] = [
  { weight: 5, play: restock, serves: 'a restock is allocated' },
  { weight: 25, play: restockForSkipped, serves: 'a restock is allocated' },
  { weight: 4, play: releaseWave, serves: 'a wave is allocated' },
  ...orderEndings,
  { weight: 3, play: pause },
  { weight: 15, play: resume, serves: 'units wait for the end of a pause' },
  { weight: 3, play: block },
  { weight: 4, play: unblock, serves: 'an unblocked entry wins' },
  { weight: 2, play: erase },
  { weight: 4, play: changePrices, serves: 'an entry wins after a price cut' },
];

function restock(scene: QueueScene): Promise<string | null> {
  const { dice, records } = scene;
  return addUnits(scene, { itemId: dice.pick(records.items)!.itemId, quantity: dice.pick([1, 1, 2, 3])! });
}

/** Adds what an entry lacks while something else keeps it from winning. Random restocks would rarely do that. */
export async function restockForSkipped(scene: QueueScene): Promise<string | null> {
  const { records } = scene;
  const skipped = records.waiting.find(
    (buyer) =>
      records.phase === 'paused' ||
      buyer.isBlocked ||
      buyer.exclusion ||
      records.needsNewPrice(buyer) ||
      unitsOf(buyer.request.items) > records.allowanceOf(buyer.account),
  );
  const lacking = skipped?.request.items.find(({ itemId, quantity }) => quantity > records.model.freeUnits(itemId));
  return lacking ? addUnits(scene, lacking) : null;
}

export async function addUnits(scene: QueueScene, added: Cart[number]): Promise<string | null> {
  const { records } = scene;
  if (records.phase === 'announced') return null;
  await changeStock(scene, added.itemId, added.quantity);
  records.model.addUnits([added]);
  return `an operator adds ${records.describe([added])}`;
}

/** Moves the wave's time in the database, because a wave that came by the clock would race with other acts. */
async function releaseWave(scene: QueueScene): Promise<string | null> {
  const { stage, records, saleId } = scene;
  const { wave, phase } = records;
  if (wave.length === 0 || phase === 'announced' || phase === 'drawn') return null;
  await stage.sql.query(
    `UPDATE orders.sale_item SET later_waves = jsonb_set(later_waves, '{0,afterMs}', '1') WHERE sale_id = $1`,
    [saleId],
  );
  records.wave = [];
  records.model.addUnits(wave);
  return `a wave brings ${records.describe(wave)}`;
}

async function endOrder(
  scene: QueueScene,
  end: (scene: QueueScene, order: Order) => Promise<Ending>,
): Promise<string | null> {
  const { dice, records } = scene;
  const order = dice.pick(records.orders.filter(({ modelled }) => modelled.state !== 'ended'));
  if (!order) return null;
  order.ending = await end(scene, order);
  records.model.end(order.modelled);
  return `the order of ${records.buyerOf(order.person)!.name} (${records.describe(order.items)}) ends: ${order.ending}`;
}

async function cancel({ caller, records }: QueueScene, { id, person }: Order): Promise<Ending> {
  await caller.must(asAccount(records.buyerOf(person)!), 'cancelOrder', { at: [id] });
  return 'order-cancelled';
}

async function expire({ stage, saleId }: QueueScene, { id }: Order): Promise<Ending> {
  await stage.sql.query(endTimeToPaySql, [saleId, id]);
  return 'expired';
}

async function payAndRefund(scene: QueueScene, order: Order): Promise<Ending> {
  await pay(scene, order);
  await scene.caller.accepted(scene.cast.merchant, 'refundOrder', {
    at: [order.id],
    body: { reason: 'Walk', units: 'sell' },
  });
  return 'refunded';
}

/** The last act, because the others expect unpaid orders. */
export async function payAndKeep(scene: QueueScene): Promise<string | null> {
  const { dice, records } = scene;
  const order = dice.pick(records.orders.filter(({ modelled }) => modelled.state === 'unpaid'));
  if (!order) return null;
  await pay(scene, order);
  records.model.pay(order.modelled);
  return `${records.buyerOf(order.person)!.name} pays`;
}

async function pay({ caller, records }: QueueScene, { id, person }: Order): Promise<void> {
  const at = [id];
  const buyer = asAccount(records.buyerOf(person)!);
  const address = { name: 'Winner', lines: ['Weg 1'], city: 'Neustadt', country: 'DE' };
  await caller.accepted(buyer, 'setRecipient', { at, body: address });
  const { redirectUrl } = await caller.accepted(buyer, 'startPayment', { at, body: { provider: 'sandbox' } });
  const capture = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{"outcome":"capture"}' };
  await caller.until(() => exchange(redirectUrl, capture));
}

export async function pause({ caller, cast, records, saleId }: QueueScene): Promise<string | null> {
  if (records.phase !== 'open') return null;
  await caller.must(cast.operator, 'pauseSale', { at: [saleId] });
  records.setPhase('paused');
  return 'an operator pauses the sale';
}

export async function resume({ caller, cast, records, saleId }: QueueScene): Promise<string | null> {
  if (records.phase !== 'paused') return null;
  await caller.must(cast.operator, 'resumeSale', { at: [saleId] });
  records.setPhase('open');
  return 'an operator resumes the sale';
}

async function block({ stage, caller, cast, dice, records }: QueueScene): Promise<string | null> {
  const buyer = dice.pick(records.waiting.filter(({ isBlocked }) => !isBlocked));
  if (!buyer) return null;
  await caller.must(cast.operator, 'blockAccount', { at: [buyer.account], body: {} });
  await untilBlocksAreRead(stage);
  buyer.isBlocked = buyer.wasBlocked = true;
  return `an operator blocks ${buyer.name}`;
}

/** If promotion is down or takes over a second, the dispatcher uses its last known list, which may lack a change that the model has. */
async function untilBlocksAreRead({ platform, patienceMs }: QueueScene['stage']): Promise<void> {
  const changedAtMs = performance.now();
  await until(patienceMs, async () => {
    const seconds = (performance.now() - changedAtMs) / 1_000;
    const { internalUrl } = platform.run.services.find(({ name }) => name === 'order')!;
    const metrics = await fetch(`${internalUrl}/metrics`)
      .then((response) => response.text())
      .catch(() => '');
    const age = Number(/^floodgate_block_list_age_seconds\S* (\S+)$/m.exec(metrics)?.[1]);
    awaited(age < seconds, 'the order service follows the block list', `its copy is ${age} s old`);
  });
}

async function unblock({ stage, caller, cast, dice, records }: QueueScene): Promise<string | null> {
  const buyer = dice.pick(records.buyers.filter(({ isBlocked }) => isBlocked));
  if (!buyer) return null;
  await caller.must(cast.operator, 'unblockAccount', { at: [buyer.account] });
  await untilBlocksAreRead(stage);
  buyer.isBlocked = false;
  records.model.change({});
  return `an operator unblocks ${buyer.name}`;
}

/** Buyers with an order cannot be erased while the sale runs. */
async function erase({ caller, cast, dice, records, reached }: QueueScene): Promise<string | null> {
  const buyer = dice.pick(
    records.waiting.filter(({ account }) => !records.orders.some(({ person }) => person === account)),
  );
  if (!buyer) return null;
  await caller.accepted(cast.operator, 'erasePerson', { at: [buyer.account] });
  buyer.mayRejoin = false;
  buyer.departure = 'erased';
  records.model.leave(buyer.account);
  reached.add('a buyer is erased');
  return `an operator erases ${buyer.name}`;
}

/** Raises one price, or takes the rise back. */
export async function changePrices(
  { caller, cast, dice, records, saleId }: QueueScene,
  chosen?: Item,
  query: { priceRise?: 'honour' } = {},
): Promise<string> {
  const at = [saleId];
  const item = chosen ?? records.items.find(({ title, price }) => price > prices[title]) ?? dice.pick(records.items)!;
  item.price = prices[item.title] + (item.price > prices[item.title] ? 0 : priceRise);
  // The request has the quotas too, so it is refused if a restock has just changed them.
  await caller.until(async () => {
    const { items } = await caller.read(cast.merchant, 'getAdminSale', { at });
    items.find(({ id }: any) => id === item.itemId).price = yuan(item.price);
    const { isAccepted, body } = await caller.send(cast.merchant, 'updateSale', { at, query, body: { items } });
    awaited(isAccepted, 'the merchant can change a price', JSON.stringify(body));
  });
  records.model.change({});
  return `a ${item.title} now costs ${item.price}`;
}
