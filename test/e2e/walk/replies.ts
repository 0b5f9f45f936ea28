import { replyToEntry, type EntryStatement } from '../../../apps/console/src/support/reply/entry-reply.js';
import { replyToOrder, type MoneyFate, type Statement } from '../../../apps/console/src/support/reply/order-reply.js';
import { hasGoodsToShip } from './acts/delivery-acts.js';
import { isStanding, isWithShop, keptOf, payerOf, redeemedOf, usable } from './fate.js';
import type { Scene } from './purchase.js';
import { hasAccount, isOver, isVoucher, sum, type Order, type Records, type Session } from './records.js';
import { awaited, same } from './waiting.js';

// The replies that the console suggests to support, compared with what the records know. Run it when all money has settled.

/** Where the records can't tell two replies apart, each of them is right. */
export function expectOneOf<T>(subject: string, said: T, expected: readonly T[]): void {
  const detail = `${subject}: ${String(said)}, by the books ${expected.map(String).join(' or ')}`;
  awaited(expected.includes(said), "support's reply is true", detail);
}

export async function compareOrderReplies(scene: Scene): Promise<void> {
  const { caller, cast, records } = scene;
  for (const order of records.orders) {
    const { statement, money, refund } = replyToOrder(
      await caller.read(cast.support, 'getStaffOrder', { at: [order.id] }),
    );
    expectOneOf(order.name, statement, isStanding(order) ? whileStanding(order) : afterEnd(scene, order));
    if (statement === 'replaced') continue;
    const refunded = refundedOf(order);
    expectOneOf(`the money of ${order.name}`, money, refunded > 0 ? ['refunded'] : withoutRefund(scene, order));
    same("support's reply has the refunded amount", order.name, refund.amount, refunded);
  }
}

export async function compareEntryReplies(scene: Scene): Promise<void> {
  const { records } = scene;
  const noLongerWaiting: (EntryStatement | undefined)[] = ['left', 'sale-ended', 'sale-cancelled', undefined];
  for (const { name, buyer, session } of records.queue) {
    const win = records.orders.find((order) => order.buyer === buyer);
    if (win && !hasAccount(win)) continue;
    const reply = await replyTo(scene, buyer, session);
    // An entry whose queue had ended before its buyer left keeps the reason that it had.
    if (win || !isOver(session)) expectOneOf(name, reply?.statement, win ? ['won'] : noLongerWaiting);
    else awaited(reply?.statement !== 'won', "support's reply is true", `${name} has no order`);
    same('support gives no hope to an entry that has ended', name, reply?.outlook ?? null, null);
  }
  for (const entry of records.entries) {
    // A buyer can enter again after a deletion.
    if (records.entries.findLast(({ mailbox }) => mailbox === entry.mailbox) !== entry) continue;
    if (records.orders.some((order) => order.buyer === entry.buyer && !hasAccount(order))) continue;
    const reply = await replyTo(scene, entry.buyer, records.sessions[0]!);
    expectOneOf(entry.name, reply?.statement, inRaffle[entry.state](records));
    same('support gives no hope to an entry that has ended', entry.name, reply?.outlook ?? null, null);
  }
}

const inRaffle: Record<Records['entries'][number]['state'], (records: Records) => (EntryStatement | undefined)[]> = {
  won: () => ['won'],
  deleted: () => [undefined],
  out: () => ['left', 'buyer-blocked'],
  waiting: ({ raffle, sessions }) => [
    sessions[0]!.isWithdrawn ? 'sale-cancelled' : 'sale-ended',
    ...(raffle === 'drawn' ? (['not-drawn'] as const) : []),
  ],
};

async function replyTo({ caller, cast }: Scene, buyer: string, { id: saleId }: Session) {
  const { entries } = await caller.read(cast.support, 'tellPerson', { at: [buyer], query: { saleId } });
  return entries ? replyToEntry(entries[0]) : undefined;
}

function whileStanding(order: Order): Statement[] {
  const { items, parcel } = order;
  if (parcel === 'shipped' && !order.isHandedOver) return ['shipped', 'delivered'];
  if (hasGoodsToShip(order)) return parcel === 'packed' ? ['packed'] : ['confirmed', 'to-ship', 'ready-for-pickup'];
  if (!order.isHandedOver) return withoutParcel(order);
  const keepsGoods = items.some((item) => !isVoucher(item) && item.refunded < item.quantity);
  return keepsGoods ? ['collected'] : ['collected', ...withoutParcel(order)];
}

function withoutParcel(order: Order): Statement[] {
  const { items } = order;
  if (items.some((item) => usable(order, item) > 0)) return ['codes', 'codes-elsewhere'];
  if (items.some((item) => isWithShop(order, item))) return ['with-shop'];
  return items.some((item) => redeemedOf(item) > 0) ? ['redeemed'] : ['nothing-owed'];
}

/** The records don't keep who ended an order, but they know which ends its story allows. */
function afterEnd({ features }: Scene, order: Order): Statement[] {
  const isPaid = order.state === 'paid';
  const possible: [Statement, boolean][] = [
    ['sale-withdrawn', order.session.isWithdrawn],
    ['cancelled-by-buyer', !isPaid || order.end !== null],
    ['cancelled-by-staff', !isPaid],
    ['cancelled-by-partner', order.buyer.startsWith('partner:')],
    ['product-pulled', !isPaid && order.items.some(({ product }) => product.wasPulled)],
    ['payment-timeout', !isPaid],
    ['payment-declined', !isPaid],
    ['not-collected', features.payment === 'at-pickup'],
    ['units-missing', order.items.some(({ missing }) => missing > 0)],
    ['replaced', !isPaid && features.latePayment === 'reacquire'],
    ['out-of-inventory', !isPaid && features.codes !== 'spare' && order.items.some(isVoucher)],
    ['codes-missing', order.end === 'no-code'],
    ['buyer-excluded', features.household && !isPaid],
    ['one-per-household', features.household && isPaid],
    ['lost-dispute', order.chargeback !== undefined],
    ['refunded-by-staff', isPaid],
    ['refunded-at-provider', order.refundedAtProvider > 0 && order.chargeback === undefined],
    ['refunded-by-shop', isPaid && (payerOf(order)?.takenBy === 'shop' || features.payment === 'shop')],
    ['refunded-by-partner', order.buyer.startsWith('partner:')],
  ];
  return possible.flatMap(([statement, isPossible]) => (isPossible ? [statement] : []));
}

/** What the shop has returned, as opposed to the buyer's bank. */
function refundedOf(order: Order): number {
  if (order.state !== 'paid') return sum(order.payments.map(({ taken }) => taken));
  return (payerOf(order)?.taken ?? 0) - (order.chargeback ? order.chargeback.amount : keptOf(order));
}

function withoutRefund({ features }: Scene, order: Order): (MoneyFate | null)[] {
  if (order.chargeback) return [order.chargeback.isReversed ? 'chargeback-reversed' : 'charged-back'];
  if (isStanding(order) || order.items.some(({ missing }) => missing > 0)) return [null];
  const paysElsewhere = features.payment === 'shop' || order.buyer.startsWith('partner:');
  return [order.state !== 'paid' && paysElsewhere ? 'no-payment-reported' : 'not-charged'];
}
