import type { View } from '@floodgate/contracts';
import { isRefusal, isUncertain, outcomeOf, type Purchase } from '../buyers/history.js';
import { violation, type Evidence, type Violation, type Rule } from './evidence.js';
import { queueRules } from './queue-rules.js';
import { raffleRules } from './raffle-rules.js';

const isPaid = (order: View.OrderView): boolean => order.state === 'PAID' || order.state === 'FULFILLED';
/** A paid order may only be released if an operator withdrew the sale. */
const isWithdrawn = (order: View.OrderView, withdrawn: boolean | undefined): boolean =>
  withdrawn === true && order.reason === 'sale-withdrawn';

/** One rule per guarantee, in the order of a purchase. */
export const rules: readonly Rule[] = [
  eachKeyHasOneReservation,
  acceptedKeyIsNotRefused,
  eachReservationHasOneKey,
  soldOutOnlyIfTooFewLeft,
  eachReservationHasOneOrder,
  noOrderIsTakenBack,
  orderMatchesRequest,
  eachOrderHasABuyer,
  quotasHold,
  limitsHold,
  paidOrdersAreCaptured,
  lastViewMatchesOrder,
  ...queueRules,
  ...raffleRules,
];

export function* eachKeyHasOneReservation({ attempts }: Evidence): Iterable<Violation> {
  for (const { key, exchanges } of attempts.values()) {
    const rids = new Set(exchanges.flatMap((exchange) => exchange.rid ?? []));
    const numbers = new Set(exchanges.flatMap((exchange) => exchange.number ?? []));
    if (rids.size > 1)
      yield violation('duplicated', key, `key ${key} was given reservations ${[...rids].join(' and ')}`, rids.size - 1);
    else if (numbers.size > 1)
      yield violation('duplicated', key, `key ${key} was admitted as numbers ${[...numbers].join(' and ')}`);
  }
}

export function* acceptedKeyIsNotRefused({ attempts }: Evidence): Iterable<Violation> {
  for (const { key, exchanges } of attempts.values()) {
    const yesAtMs = Math.min(
      ...exchanges.filter((exchange) => exchange.word === 'ACCEPTED').map((exchange) => exchange.answeredAtMs),
    );
    // Without a token the response is 401, even if the key has a reservation.
    const no = exchanges.find(
      (exchange) =>
        isRefusal(exchange) &&
        exchange.sentAtMs >= yesAtMs &&
        !(exchange.tokenless && exchange.word === 'ENTRY_TOKEN_INVALID'),
    );
    if (no) yield violation('lost', key, `key ${key} was told ${no.word} after its 202`);
  }
}

export function* eachReservationHasOneKey({ attempts }: Evidence): Iterable<Violation> {
  const owner = new Map<string | number, string>();
  for (const { key, exchanges } of attempts.values()) {
    for (const { rid, number, word } of exchanges) {
      if (word !== 'ACCEPTED') continue;
      for (const id of [rid, number]) {
        if (id === undefined) continue;
        const other = owner.get(id);
        if (other !== undefined && other !== key)
          yield violation('duplicated', key, `keys ${other} and ${key} were both given ${id}`);
        owner.set(id, key);
      }
    }
  }
}

export function* soldOutOnlyIfTooFewLeft({ attempts }: Evidence): Iterable<Violation> {
  for (const { key, exchanges, items } of attempts.values()) {
    for (const { word, itemId, remaining } of exchanges) {
      // An item that was not requested means that the whole sale has no units left.
      const requested = items.find((item) => item.itemId === itemId)?.quantity ?? 1;
      if (word === 'SOLD_OUT' && (remaining ?? 0) >= requested)
        yield violation(
          'unexplained',
          key,
          `key ${key} was told SOLD_OUT for ${requested} of ${itemId ?? 'nothing'} with ${remaining ?? 0} left`,
        );
    }
  }
}

export function* eachReservationHasOneOrder({ purchases, orders }: Evidence): Iterable<Violation> {
  const listed = new Map<string, number>();
  for (const order of orders) listed.set(order.reservationId, (listed.get(order.reservationId) ?? 0) + 1);
  for (const rid of purchases.keys()) {
    if (!listed.has(rid)) yield violation('lost', rid, `reservation ${rid} was answered 202 and has no order`);
  }
  for (const [rid, count] of listed) {
    if (count > 1) yield violation('duplicated', rid, `reservation ${rid} has ${count} orders`, count - 1);
  }
}

export function* noOrderIsTakenBack({ purchases, orders, withdrawn }: Evidence): Iterable<Violation> {
  for (const order of orders) {
    const purchase = purchases.get(order.reservationId);
    if (!purchase) continue;
    // At pickup, the buyer got the other units of the order.
    const isShorter = purchase.collected !== undefined && order.replacedBy === purchase.collected;
    if (!isShorter && (order.reason === 'order-rejected' || order.reason === 'out-of-inventory'))
      yield violation(
        'lost',
        purchase.rid,
        `reservation ${purchase.rid} was answered 202 and taken back: ${order.reason}`,
      );
    const wasPaid = purchase.shown.some((shown) => shown.state === 'PAID' || shown.state === 'FULFILLED');
    if (wasPaid && !isPaid(order) && !isWithdrawn(order, withdrawn))
      yield violation(
        'lost',
        purchase.rid,
        `reservation ${purchase.rid} was shown as paid and is ${order.state} ${order.reason ?? ''}`,
      );
  }
}

export function* orderMatchesRequest({ items, purchases, orders }: Evidence): Iterable<Violation> {
  const price = new Map(items.map((item) => [item.itemId, item.price]));
  for (const order of orders) {
    const purchase = purchases.get(order.reservationId);
    if (!purchase) continue;
    const requested = describeItems(purchase.items);
    const amount = purchase.items.reduce((sum, item) => sum + item.quantity * (price.get(item.itemId) ?? 0), 0);
    if (describeItems(order.items) !== requested)
      yield violation(
        'unexplained',
        purchase.rid,
        `order ${purchase.rid} is for ${describeItems(order.items)}, asked was ${requested}`,
      );
    else if (order.amount.amount !== amount)
      yield violation(
        'unexplained',
        purchase.rid,
        `order ${purchase.rid} costs ${order.amount.amount} and not ${amount}`,
      );
  }
}

/** A refused attempt must hold no units. An order without a known buyer is allowed only if a response was lost. */
export function* eachOrderHasABuyer({
  attempts,
  purchases,
  orders,
  boughtAgain,
  visitors,
}: Evidence): Iterable<Violation> {
  const hinted = new Map<string, 'refused' | 'unknown'>();
  let lostForGood = 0;
  let lostThenRefused = 0;
  for (const attempt of attempts.values()) {
    const outcome = outcomeOf(attempt);
    if (outcome.word === 'accepted') continue;
    const rid = attempt.exchanges.find((exchange) => exchange.rid !== undefined)?.rid;
    if (rid !== undefined) hinted.set(rid, outcome.word);
    else if (outcome.word === 'unknown') lostForGood++;
    else if (attempt.exchanges.some(isUncertain)) lostThenRefused++;
  }
  for (const order of orders) {
    const rid = order.reservationId;
    if (purchases.has(rid) || hinted.get(rid) === 'unknown') continue;
    if (visitors === true && !hinted.has(rid)) continue;
    if (
      order.replaces !== undefined &&
      orders.some((one) => one.replacedBy === rid && one.reservationId === order.replaces)
    )
      continue; // Created for a late payment.
    const released = order.state === 'RELEASED';
    if (released && boughtAgain?.has(rid)) continue;
    if (released && hinted.has(rid)) continue;
    if (!hinted.has(rid) && released && lostThenRefused-- > 0) continue;
    if (!hinted.has(rid) && lostForGood-- > 0) continue;
    yield violation(
      'unexplained',
      rid,
      hinted.has(rid)
        ? `order ${rid} is ${order.state}, and its buyer was refused`
        : `order ${rid} is ${order.state}, but no buyer knows of it`,
    );
  }
}

export function* quotasHold({ items, orders, audit }: Evidence): Iterable<Violation> {
  const sold = new Map<string, number>();
  for (const order of orders.filter(isPaid))
    for (const { itemId, quantity } of order.items) sold.set(itemId, (sold.get(itemId) ?? 0) + quantity);
  const audited = new Map(audit.items.map((item) => [item.itemId, item]));
  for (const { itemId, quota } of items) {
    const units = sold.get(itemId) ?? 0;
    const record = audited.get(itemId);
    if (units > quota) yield violation('oversold', itemId, `item ${itemId}: ${units} sold of ${quota}`, units - quota);
    if (!record) yield violation('unexplained', itemId, `item ${itemId} is not in the audit`);
    else if (record.quota !== quota)
      yield violation(
        'unexplained',
        itemId,
        `item ${itemId}: the audit has a quota of ${record.quota}, offered were ${quota}`,
      );
    else if (record.sold !== units)
      yield violation('unexplained', itemId, `item ${itemId}: the audit has ${record.sold} sold, the orders ${units}`);
    else if (record.available + record.held + record.sold + record.burned !== quota)
      yield violation(
        'unexplained',
        itemId,
        `item ${itemId}: ${record.available} available, ${record.held} held, ${record.sold} sold and ${record.burned} burned are not ${quota}`,
      );
  }
}

export function* limitsHold({ items, perAccount, purchases, orders }: Evidence): Iterable<Violation> {
  const limits = new Map(items.map((item) => [item.itemId, item.perAccount]));
  const units = new Map<string, { count: number; limit: number | null; what: string }>();
  const add = (subject: string, count: number, limit: number | null, what: string): void => {
    const known = units.get(subject);
    units.set(subject, { count: (known?.count ?? 0) + count, limit, what });
  };
  for (const order of orders.filter(isPaid)) {
    const buyer = purchases.get(order.reservationId)?.buyer;
    if (buyer === undefined) continue;
    for (const { itemId, quantity } of order.items) {
      add(`${buyer}|${itemId}`, quantity, limits.get(itemId) ?? null, `of item ${itemId}`);
      add(buyer, quantity, perAccount, 'of the sale');
    }
  }
  for (const [subject, { count, limit, what }] of units) {
    if (limit !== null && count > limit)
      yield violation(
        'oversold',
        subject,
        `${subject.split('|')[0]} has ${count} units ${what}, the limit is ${limit}`,
        count - limit,
      );
  }
}

/** The buyer's payment states that explain a paid order. A payment may exist although the request to open it had no response. */
const mayBePaid: ReadonlySet<Purchase['payment']> = new Set(['captured', 'clicked', 'unanswered']);
const mayBePaidByWaywardProvider: ReadonlySet<Purchase['payment']> = new Set([
  ...mayBePaid,
  'opened',
  'declined',
  'turned-away',
]);

export function* paidOrdersAreCaptured({ purchases, orders, audit, waywardProvider }: Evidence): Iterable<Violation> {
  for (const order of orders) {
    const purchase = purchases.get(order.reservationId);
    if (!purchase || !isPaid(order)) continue;
    if (!(waywardProvider === true ? mayBePaidByWaywardProvider : mayBePaid).has(purchase.payment))
      yield violation(
        'unexplained',
        purchase.rid,
        `order ${purchase.rid} is paid, and its buyer's payment is: ${purchase.payment}`,
      );
    else if (purchase.cancelled)
      yield violation('unexplained', purchase.rid, `order ${purchase.rid} is paid after its cancellation was taken`);
  }
  const paid = orders.filter(isPaid).length;
  const kept = audit.payments.captured - audit.payments.refunded;
  if (kept !== paid)
    yield violation(
      'unexplained',
      'payments',
      `${paid} orders are paid, and the provider keeps ${kept} captures`,
      Math.abs(kept - paid),
    );
}

/** A terminal state that the buyer saw must be the order's state. */
export function* lastViewMatchesOrder({ purchases, orders, withdrawn }: Evidence): Iterable<Violation> {
  for (const order of orders) {
    const last = purchases.get(order.reservationId)?.shown.at(-1);
    // The buyer has left the page of the paid order, and got the goods later.
    const isHandedOver = last?.state === 'PAID' && order.state === 'FULFILLED';
    if (
      last?.terminal &&
      !isHandedOver &&
      !isWithdrawn(order, withdrawn) &&
      (last.state !== order.state || last.reason !== order.reason)
    ) {
      yield violation(
        'unexplained',
        order.reservationId,
        `reservation ${order.reservationId} ended as ${last.state} ${last.reason ?? ''} for its buyer, and its order is ${order.state} ${order.reason ?? ''}`,
      );
    }
  }
}

const describeItems = (items: readonly { itemId: string; quantity: number }[]): string =>
  items
    .map(({ itemId, quantity }) => `${quantity} × ${itemId}`)
    .toSorted()
    .join(', ');
