import { openSessions } from './acts/act.js';
import { cancel } from './acts/buyer-acts.js';
import { codesOf, collectAgain, hasGoodsToShip, redeem, ship } from './acts/delivery-acts.js';
import { leaveQueue, lookAtEntry } from './acts/entry-acts.js';
import { returnMoney, takeMoney } from './acts/money-acts.js';
import { cancelPreOrder, returnAll } from './acts/partner-acts.js';
import { restoreAll } from './acts/product-acts.js';
import { takeEntryBack } from './acts/raffle-acts.js';
import { finishRefusedRefunds } from './acts/refusal-acts.js';
import { passesUnitsOn, uploadAgain, vouchers } from './acts/sale-acts.js';
import { settle } from './acts/buyer-withdrawal-acts.js';
import { isOver, takesOwnMoney } from './records.js';
import type { ExpectedQueueEntry, Order, Product, Session } from './records.js';
import { Caller, type Stage } from './caller.js';
import {
  compareCodes,
  compareEvents,
  compareFile,
  compareLists,
  compareMoney,
  compareOrders,
  compareReport,
} from './comparisons.js';
import { compareConsoleCounts } from './console-counts.js';
import { freeOf, hasEnded, payerOf, usable } from './fate.js';
import { productLimitOf, type Features } from './features.js';
import { compareOffers } from './offers.js';
import { compareAudit, compareProof } from './proofs.js';
import { giveRecipient, handOver, payOnline, reserve, type Scene } from './purchase.js';
import { compareEntries, serveEntries, waitingEntries } from './raffle.js';
import { compareEntryReplies, compareOrderReplies } from './replies.js';
import { compareTax } from './tax.js';
import { compareToDo } from './to-do.js';
import { compareProductLimit, compareUnits, compareWriteOffs } from './units.js';
import { awaited, demand, Violation } from './waiting.js';
import { hasOpenWithdrawal } from './buyer-withdrawals.js';
import type { World } from './world.js';

type Phase = (scene: Scene, timeline: string[]) => Promise<void>;

/** These finish all open business, sell what is left, and compare the records with the platform. */
export const closingPhases: readonly Phase[] = [
  restoreProducts,
  passOnFreeUnits,
  endOpenOrders,
  settleMoney,
  compareOrders,
  compareCodes,
  compareLists,
  compareToDo,
  compareReport,
  compareTax,
  compareOffers,
  compareFile,
  settleWithdrawals,
  compareWriteOffs,
  compareUnits,
  compareConsoleCounts,
  uploadCodesAgain,
  sellTheRest,
  deliverTheRest,
  settleMoney,
  compareOrders,
  compareLists,
  compareEvents,
  compareEntries,
  compareOrderReplies,
  compareEntryReplies,
  compareProductLimit,
];

/** An audit has no verdict while messages of any sale are under way, so these wait until all walks have ended. */
export const provingPhases: readonly Phase[] = [compareAudit, compareProof];

/** After the first violation the platform has had its time, and the other phases only add to the picture. */
const patienceAfterViolationMs = 3_000;

/** Repeats each phase until the platform agrees, so no phase may do anything twice. Adds the broken rules to `violations`. */
export async function runPhases(
  phases: readonly Phase[],
  stage: Stage,
  world: World,
  { timeline, violations }: { timeline: string[]; violations: Violation[] },
): Promise<void> {
  for (const phase of phases) {
    const caller = new Caller(violations.length === 0 ? stage : { ...stage, patienceMs: patienceAfterViolationMs });
    try {
      await caller.until(() => phase({ ...world, caller }, timeline));
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      if (!violations.some(({ rule }) => rule === error.rule)) violations.push(error);
    }
  }
}

const free = ({ records, features }: World, product: Product) => freeOf(records, product, features.codes === 'spare');

async function restoreProducts(scene: Scene): Promise<void> {
  for (const session of scene.records.sessions) await restoreAll(scene, session);
}

/** The units of a refunded order are free only when its money is back. Then they must reach the buyers who wait. */
async function passOnFreeUnits(scene: Scene): Promise<void> {
  await finishRefunds(scene);
  await serveQueue(scene);
  await serveEntries(scene);
}

/**
 * No queue entry may wait while a unit is free. The records can tell only in a single sale, because they count all
 * sessions together.
 */
async function serveQueue(scene: Scene): Promise<void> {
  const { queue, sessions } = scene.records;
  const unserved: ExpectedQueueEntry[] = [];
  for (const entry of queue)
    if (entry.isWaiting && (await lookAtEntry(scene, entry)) === 'it waits') unserved.push(entry);
  if (sessions.length > 1 || sessions.some(isOver)) return;
  for (const { name, product } of unserved)
    awaited(free(scene, product)[0] === 0, 'a free unit goes to the queue first', `${name} waits for ${product.name}`);
}

async function endOpenOrders(scene: Scene): Promise<void> {
  const { queue, preOrders, orders } = scene.records;
  for (const entry of queue) if (entry.isWaiting) await leaveQueue(scene, entry);
  if (openSessions(scene).length > 0) for (const entry of waitingEntries(scene)) await takeEntryBack(scene, entry);
  for (const preOrder of preOrders) if (preOrder.isOpen) await cancelPreOrder(scene, preOrder);
  for (const order of orders) if (order.state === 'unpaid') await cancel(scene, order, 'buyer');
}

/** Each buyer must get the right amount back. */
async function settleMoney(scene: Scene): Promise<void> {
  await finishRefunds(scene);
  await compareMoney(scene);
}

/** Providers, the shop and the partner return what they are told to. */
async function finishRefunds(scene: Scene): Promise<void> {
  await finishRefusedRefunds(scene);
  for (const order of scene.records.orders.filter(({ payments }) => payments.some(takesOwnMoney))) {
    const payer = payerOf(order);
    if (payer?.takenBy === 'partner' && hasEnded(order) && !payer.isReturned) await returnAll(scene, order);
    await returnMoney(scene, order, false);
  }
}

/** The merchant does all that To do asks for. */
async function settleWithdrawals(scene: Scene, timeline: string[]): Promise<void> {
  for (const order of scene.records.orders)
    while (hasOpenWithdrawal(order)) {
      const outcome = await settle(scene, order, false);
      timeline.push(`at the end the merchant settles a withdrawal from ${order.name}: ${outcome}`);
      demand(outcome !== 'nothing is due', 'an open withdrawal can be settled', order.name);
    }
  if (scene.records.orders.some(({ withdrawals }) => withdrawals.length > 0)) await settleMoney(scene);
}

async function uploadCodesAgain(scene: Scene): Promise<void> {
  for (const product of vouchers(scene)) await uploadAgain(scene, product);
}

/** New buyers buy until nothing is left. They must get all units that are free by the records, and no other. */
async function sellTheRest(scene: Scene, timeline: string[]): Promise<void> {
  const { caller, cast, records } = scene;
  const selling = records.raffle ? [] : openSessions(scene);
  for (const session of selling) {
    const { items } = await caller.read(cast.auditor, 'auditSale', { at: [session.id] });
    for (const [product, itemId] of session.itemIds) {
      const { available } = items.find((item: any) => item.itemId === itemId);
      await buy(scene, session, product, available, timeline);
    }
  }
  // Units of a session that is over can be bought only if the next one gets them.
  const first = records.sessions[0]!;
  const last = records.sessions.at(-1)!;
  const areAllOffered = selling.includes(last) && (!isOver(first) || (!first.isWithdrawn && passesUnitsOn(scene)));
  for (const product of records.products) {
    const [min, max] = free(scene, product);
    demand(max >= 0, 'no unit is sold twice', `buyers have got ${-max} ${product.name} more than there were`);
    awaited(min === 0 || !areAllOffered, 'each free unit can be bought', `${min} ${product.name} are not offered`);
  }
}

const pay: Record<Features['payment'], (scene: Scene, order: Order) => Promise<string>> = {
  online: (scene, order) => payOnline(scene, order, 'capture'),
  'at-pickup': (scene, order) => handOver(scene, order, null),
  shop: takeMoney,
};

async function buy(scene: Scene, session: Session, product: Product, units: number, timeline: string[]): Promise<void> {
  // An order gets all of its codes or none.
  const most = product.kind === 'voucher' && scene.features.codes !== 'spare' ? 1 : units;
  const quantity = Math.min(most, (product.kind === 'goods' && productLimitOf(scene.features)) || most);
  for (let left = units; left > 0; left -= quantity) {
    const order = await reserve(scene, session, new Map([[product, Math.min(quantity, left)]]));
    if (typeof order === 'string') return awaited(false, 'each free unit can be bought', `${product.name}: ${order}`);
    if (order.state === 'unpaid') await pay[scene.features.payment](scene, order);
    timeline.push(
      `at the end a new buyer buys ${quantity} ${product.name} in ${session.name}: ${order.name}, ${order.end ?? order.state}`,
    );
  }
}

/**
 * The merchant can ship all that is owed, no goods are collected twice, and the till accepts exactly the codes that are
 * paid and unused.
 */
async function deliverTheRest(scene: Scene): Promise<void> {
  for (const order of scene.records.orders) {
    // An erasure removes the receipt, by which a second till is told from the first.
    if (order.isHandedOver && !order.isErased) await collectAgain(scene, order);
    if (hasGoodsToShip(order)) {
      if (scene.features.recipient !== 'none' && order.recipient === null) await giveRecipient(scene, order);
      const outcome = await ship(scene, order, 'shipped', order.withdrawals.some(({ isOpen }) => isOpen) || undefined);
      demand(order.parcel === 'shipped', 'goods that are owed can be shipped', `${order.name}: ${outcome}`);
    }
    for (const [item, code] of codesOf(order)) {
      if (code.state === 'redeemed') continue;
      const wasUsable = usable(order, item) > 0;
      await redeem(scene, order, item, code, 0);
      const detail = `${code.text} of ${order.name}`;
      demand(wasUsable || code.state !== ('redeemed' as string), 'the till refuses a refunded code', detail);
    }
    for (const item of order.items.filter((one) => codesOf(order).some(([shown]) => shown === one)))
      demand(
        usable(order, item) === 0,
        'the till accepts each code that is paid',
        `${item.product.name} of ${order.name}`,
      );
  }
}
