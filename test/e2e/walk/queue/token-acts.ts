import { randomUUID } from 'node:crypto';
import { awaited, demand } from '../waiting.js';
import { anyCart, anyEligible, newBuyer, putEntry } from './entry-acts.js';
import { undeclared, unitsOf, type Buyer, type Cart } from './queue-records.js';
import { changeStock } from './queue-sale.js';
import { asAccount, type QueueAct, type QueueScene } from './queue-scene.js';

/** What direct buyers and the clients of releases 1.0 and 1.1 do. */
export const tokenActs: readonly QueueAct[] = [
  { weight: 5, play: buyDirectly, serves: 'a direct buyer gets what no entry can use' },
  { weight: 10, play: useUpLimit, serves: 'a direct buyer gets what no entry can use' },
  { weight: 2, play: takePlace },
  { weight: 8, play: reserveAtPlace, serves: 'an old client buys' },
  { weight: 8, play: answerRecall, serves: 'an old client buys' },
  { weight: 4, play: declare },
  { weight: 4, play: wish },
];

/** How long the platform keeps the new units of a sold-out item for an old client. */
const recallMs = 20_000;

async function buyDirectly(scene: QueueScene): Promise<string | null> {
  if (scene.records.phase !== 'open') return null;
  const buyer = newBuyer(scene);
  return reserveDirectly(scene, buyer, anyCart(scene, buyer));
}

/** A waiting buyer takes so many leftovers that their entry no longer fits into the purchase limit. */
async function useUpLimit(scene: QueueScene): Promise<string | null> {
  const { records } = scene;
  const buyer = anyEligible(scene, records.waiting);
  if (!buyer || records.phase !== 'open') return null;
  const quantity = records.allowanceOf(buyer.account) - unitsOf(buyer.request.items) + 1;
  const item = records.items.find(({ itemId }) => records.model.freeUnits(itemId) >= quantity);
  return item && quantity > 0 ? reserveDirectly(scene, buyer, [{ itemId: item.itemId, quantity }]) : null;
}

export async function reserveDirectly(scene: QueueScene, buyer: Buyer, items: Cart): Promise<string> {
  const { caller, records, reached, saleId } = scene;
  buyer.mayRejoin = false;
  const { token } = await caller.accepted(asAccount(buyer), 'createEntryToken', { at: [saleId], body: {} });
  const result = await reserve(scene, buyer, token, items);
  if (result === 'refused') reached.add('a direct buyer is refused');
  return `${buyer.name} reserves ${records.describe(items)} directly: ${result}`;
}

export async function takePlace(scene: QueueScene): Promise<string | null> {
  const { caller, features, records, saleId } = scene;
  if (features.oldClients === 'none' || records.phase === 'paused' || records.silent.length > 1) return null;
  const buyer = newBuyer(scene);
  buyer.entryToken = await caller.until(async () => {
    const { token, line } = await caller.accepted(asAccount(buyer), 'createEntryToken', {
      at: [saleId],
      body: { join: true },
    });
    awaited(Boolean(line), 'an old client gets a place in the queue', buyer.name);
    return token as string;
  });
  records.enter(buyer, undeclared);
  return `${buyer.name} joins with an entry token`;
}

/** A token is not valid before the opening that it was issued for, which the walk brings forward. The new one has the same rank. */
async function renewToken({ caller, saleId }: QueueScene, buyer: Buyer): Promise<string> {
  const { token } = await caller.accepted(asAccount(buyer), 'createEntryToken', { at: [saleId], body: { join: true } });
  return token as string;
}

/** All entries are decided by now, so the client is too late for anything but the leftovers. A refusal keeps its rank. */
async function reserveAtPlace(scene: QueueScene): Promise<string | null> {
  const { records } = scene;
  const buyer = anyEligible(scene, records.silent);
  if (!buyer || records.phase !== 'open') return null;
  const items = anyCart(scene, buyer);
  const result = await reserve(scene, buyer, await renewToken(scene, buyer), items);
  if (result === 'ordered') records.model.leave(buyer.account);
  return `${buyer.name} reserves ${records.describe(items)} with the token: ${result}`;
}

/** A sold-out item gets one unit, and the old client with the best rank for it asks as soon as the gateway lets it. */
async function answerRecall(scene: QueueScene): Promise<string | null> {
  const { caller, dice, records, reached, stage, saleId } = scene;
  const buyer = anyEligible(scene, records.silent);
  const item = dice.pick(records.soldOut);
  if (!buyer || !item || records.phase !== 'open' || records.silent.length > 1) return null;
  const items = [{ itemId: item.itemId, quantity: 1 }];
  records.enter(buyer, { items, byToken: true });
  const [first, second] = records.model.waitingFor(item.itemId);
  if (first !== buyer.account) {
    records.enter(buyer, undeclared);
    return null;
  }
  const entryToken = await renewToken(scene, buyer);
  const dueAtMs = Date.now() + recallMs;
  await changeStock(scene, item.itemId, 1);
  const request = { at: [saleId], body: { entryToken, items }, key: randomUUID(), isInvalid: true };
  const hasWon = await caller.until(async () => {
    const { isAccepted, body } = await caller.send(asAccount(buyer), 'createReservation', request);
    // A kill can keep the client from answering in time. The unit then goes to the next rank.
    const isLate = stage.hasKills && Date.now() > dueAtMs;
    awaited(isAccepted || isLate, 'an old client that answers in time is not overtaken', JSON.stringify(body));
    return isAccepted;
  });
  if (!hasWon) records.enter(buyer, undeclared);
  else if (second) reached.add('an old client answers in time, ahead of entries');
  records.model.addUnits(items);
  return `1 ${item.title} is added, and ${buyer.name} asks for it with the token${hasWon ? '' : ', too late'}`;
}

/** The buyer reloads the page, and gets the new client. */
async function declare(scene: QueueScene): Promise<string | null> {
  const buyer = anyEligible(scene, scene.records.silent);
  return buyer ? `${buyer.name} makes an entry at the token's rank: ${await putEntry(scene, buyer)}` : null;
}

/** A wish keeps its price, so a rise alone cannot stop it. */
export async function wish(scene: QueueScene): Promise<string | null> {
  const { caller, dice, features, records, saleId } = scene;
  const item = dice.pick(records.soldOut);
  if (!item || records.phase !== 'open' || features.stock === 'two lanes') return null;
  const buyer = anyEligible(scene, records.silent) ?? newBuyer(scene);
  const items = [{ itemId: item.itemId, quantity: 1 }];
  await caller.accepted(asAccount(buyer), 'createWish', {
    at: [saleId],
    body: { items, entryToken: buyer.entryToken ?? undefined },
  });
  buyer.wishedTotal = records.totalOf(items);
  records.enter(buyer, { items, maxTotal: Infinity });
  return `${buyer.name} wishes for 1 ${item.title}`;
}

async function reserve(
  { caller, records, saleId }: QueueScene,
  buyer: Buyer,
  entryToken: string,
  items: Cart,
): Promise<'ordered' | 'refused'> {
  const request = { at: [saleId], body: { entryToken, items } };
  const result = records.model.buyDirectly(buyer.account, { items });
  if (result === 'ordered') await caller.accepted(asAccount(buyer), 'createReservation', request);
  else {
    const { isAccepted } = await caller.send(asAccount(buyer), 'createReservation', { ...request, isInvalid: true });
    demand(!isAccepted, 'a direct buyer gets only what no entry can use', `${buyer.name}, ${records.describe(items)}`);
  }
  return result;
}
