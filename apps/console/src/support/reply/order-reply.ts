import type { Money } from '@floodgate/client';
import type { EndCause } from '@floodgate/contracts';
import {
  chargebacksOf,
  chargedBack,
  hasEndedInChargeback,
  holdKindOf,
  keptAfterReversal,
} from '../../orders/chargebacks.js';
import { knownCauseOf } from '../../orders/end-causes.js';
import { failedRefunds, itemsOf, openWithdrawals, standingOf, type Order, type Standing } from '../../orders/order.js';

/** What support tells a buyer about an order: one statement, and what became of their money. It has no words yet. */
export interface OrderReply {
  statement: Statement;
  /** Null if there is nothing to say, as for an order that is simply unpaid, or paid. */
  money: MoneyFate | null;
  /** What the shop has refunded or is refunding. Chargebacks don't count. */
  refund: Money;
  notes: Note[];
}

export type Statement =
  | EndCause
  | 'unknown-end'
  | 'replaced'
  | 'lost-dispute'
  | 'stuck'
  | 'closing'
  | 'unpaid'
  | 'unpaid-elsewhere'
  | 'pay-at-pickup'
  | 'held-for-dispute'
  | 'held-after-chargeback'
  | 'held-for-household'
  | 'withdrawal-open'
  | 'delivery-unknown'
  | 'needs-address'
  | 'ready-for-pickup'
  | 'confirmed'
  | 'to-ship'
  | 'packed'
  | 'shipped'
  | 'delivered'
  | 'collected'
  | 'with-shop'
  | 'codes-follow'
  | 'codes'
  | 'codes-elsewhere'
  | 'redeemed'
  | 'nothing-owed';

export type MoneyFate =
  | 'not-charged'
  | 'no-payment-reported'
  | 'late-payment'
  | 'refunding'
  | 'refunded'
  | 'refund-failed'
  | 'charged-back'
  | 'chargeback-reversed';

export type Note = 'withdrawal-open' | 'dispute-open' | 'paid-twice' | 'kept-despite-cancelled-sale';

/** Whether the sale asks for a recipient that the buyer hasn't given. Null: that could not be found out. */
export type NeedsRecipient = boolean | null;

/** Decides from the server's answer alone, so the random walk can check it against its own records. */
export function replyToOrder(order: Order, needsRecipient: NeedsRecipient = false): OrderReply {
  const statement =
    order.hold && !order.refunding
      ? holds[holdKindOf(order.hold, order)]
      : byStanding[standingOf(order)](order, needsRecipient);
  const refund = refundOf(order);
  return { statement, money: moneyFateOf(order, refund), refund, notes: notesOn(order, statement) };
}

const holds: Record<NonNullable<Order['hold']> | 'lost', Statement> = {
  dispute: 'held-for-dispute',
  lost: 'held-after-chargeback',
  household: 'held-for-household',
};

const byStanding: Record<Standing, (order: Order, needsRecipient: NeedsRecipient) => Statement> = {
  stuck: () => 'stuck',
  unpaid: (order) =>
    unlessEnding(order) ?? (order.paysInShop || isPlacedElsewhere(order) ? 'unpaid-elsewhere' : 'unpaid'),
  waiting: (order) => unlessEnding(order) ?? 'pay-at-pickup',
  released: endOf,
  refunding: endOf,
  refunded: endOf,
  open: (order, needsRecipient) => obstacleOf(order, needsRecipient) ?? preparationOf(order),
  packed: (order, needsRecipient) =>
    owes(order, 'goods') ? (obstacleOf(order, needsRecipient) ?? 'packed') : withoutGoodsHere(order),
  shipped: () => 'shipped',
  delivered: () => 'delivered',
  collected: () => 'collected',
  codes: withoutGoodsHere,
  kept: withoutGoodsHere,
};

function endOf(order: Order): Statement {
  const cause = knownCauseOf(order);
  if (order.replacedBy && cause !== 'units-missing') return 'replaced';
  if (hasEndedInChargeback(order)) return 'lost-dispute';
  return cause ?? 'unknown-end';
}

/** The orders of a cancelled sale end a moment after it. */
const unlessEnding = ({ closing, saleWithdrawn }: Order): Statement | null =>
  closing ? 'closing' : saleWithdrawn ? 'sale-withdrawn' : null;

/** Why goods that are still here won't simply leave. */
function obstacleOf(order: Order, needsRecipient: NeedsRecipient): Statement | null {
  // Recipients, parcels and household holds all come from a service that may be down.
  const lacksParcels = !order.parcel && itemsOf(order).some(({ kind, out }) => kind === 'goods' && out > 0);
  if (order.recipient === undefined || lacksParcels || needsRecipient === null) return 'delivery-unknown';
  if (order.saleWithdrawn) return 'sale-withdrawn';
  if (openWithdrawals(order).length > 0) return 'withdrawal-open';
  return needsRecipient ? 'needs-address' : null;
}

/** Without an address, an order doesn't say whether it will be shipped or picked up. */
const preparationOf = ({ atPickup, recipient }: Order): Statement =>
  atPickup ? 'ready-for-pickup' : recipient?.lines?.length ? 'to-ship' : 'confirmed';

/** For a paid order of which no goods are left to send. */
function withoutGoodsHere(order: Order): Statement {
  const items = itemsOf(order);
  if (owes(order, 'voucher')) {
    if (order.state !== 'FULFILLED') return 'codes-follow';
    return isPlacedElsewhere(order) ? 'codes-elsewhere' : 'codes';
  }
  if (items.some(({ kind, out, ordered, refunded = 0 }) => kind === 'goods' && out > 0 && refunded < ordered))
    return order.paysInShop ? 'with-shop' : 'delivery-unknown';
  return items.some(({ redeemed }) => redeemed) ? 'redeemed' : 'nothing-owed';
}

const owes = (order: Order, wanted: 'goods' | 'voucher'): boolean =>
  itemsOf(order).some(({ kind, owed }) => kind === wanted && owed > 0);

/** The buyer of a shop's server or a sales partner has never seen “My orders”. */
const isPlacedElsewhere = ({ shopOrderNumber, accountId }: Order): boolean =>
  shopOrderNumber !== undefined || accountId.startsWith('partner:');

const hasEnded = ({ refunding, state }: Order): boolean => refunding || state === 'RELEASED';

function refundOf(order: Order): Money {
  const { taken, kept } = order.money;
  if (order.paidAt === null) {
    const late = order.refunds.filter(({ chargeback }) => !chargeback).map(({ amount }) => amount);
    return { ...(late[0] ?? taken), amount: late.reduce((sum, { amount }) => sum + amount, 0) };
  }
  if (hasEnded(order) && chargebacksOf(order).length === 0) return taken;
  return { ...taken, amount: Math.max(0, taken.amount - kept.amount - chargedBack(order)) };
}

function moneyFateOf(order: Order, refund: Money): MoneyFate | null {
  if (failedRefunds(order).length > 0) return 'refund-failed';
  if (refund.amount > 0)
    return order.refunding || order.refunds.some(({ madeAt }) => madeAt === null) ? 'refunding' : 'refunded';
  if (!hasEnded(order) || order.replacedBy) return null;
  if (chargebacksOf(order).length > 0) return keptAfterReversal(order) ? 'chargeback-reversed' : 'charged-back';
  if (order.paidAt !== null) return 'not-charged';
  if (order.payments.some(({ state }) => state === 'CAPTURED')) return 'late-payment';
  // Only the other checkout knows whether it has charged the buyer.
  return order.paysInShop || isPlacedElsewhere(order) ? 'no-payment-reported' : 'not-charged';
}

function notesOn(order: Order, statement: Statement): Note[] {
  const isLive = order.paidAt !== null && !hasEnded(order);
  const applies: Record<Note, boolean> = {
    'withdrawal-open': isLive && statement !== 'withdrawal-open' && openWithdrawals(order).length > 0,
    'dispute-open':
      statement !== 'held-for-dispute' &&
      order.payments.some(({ dispute }) => dispute === 'open' || dispute === 'inquiry'),
    'paid-twice':
      order.paidAt !== null &&
      order.payments.some(({ pays, state }) => !pays && (state === 'CAPTURED' || state === 'REFUNDED')),
    'kept-despite-cancelled-sale': isLive && order.saleWithdrawn === true && statement !== 'sale-withdrawn',
  };
  return (Object.keys(applies) as Note[]).filter((note) => applies[note]);
}
