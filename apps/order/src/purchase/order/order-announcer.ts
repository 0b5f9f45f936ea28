import {
  chargesOf,
  holderOf,
  isRaffle,
  type Allotment,
  type ItemQuantity,
  type MessageBody,
  type MessageName,
  type OrderEvent,
  type SyncRow,
} from '@floodgate/contracts';
import { refundIdOf, type RefundKey } from '@floodgate/payment-providers';
import { Outbox, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { chunks } from '../../common/chunks.js';
import { VoucherItems } from '../../stock/codes/pool/voucher-items.js';
import type { SaleCopy } from '../../stock/sale/sale.store.js';
import { readPayingPayments } from '../money/paying-payment.js';
import { taxOfOrders } from '../money/order-tax.js';
import type { PaymentMoney } from '../money/payment-money.js';
import { mayHaveTax, readOrderMoney, type PricedOrder } from '../money/read-order-money.js';
import { unpaidFields, type CountedOrder } from './abandoned.js';
import { orderLinesOf } from './order-lines.js';
import { readOrderLines } from './order-lines.store.js';
import { countOrders } from './order-metrics.js';
import { SaleRevisions } from '../../common/sale-revisions.js';
import type { OrderRow } from './order-row.js';
import {
  causeOf,
  holdsUnits,
  isBurned,
  isPaidBack,
  isSettled,
  publicState,
  type OrderState,
} from './order-transitions.js';
import { allOf } from './refunded-units.js';

/**
 * The most orders in one message. A full batch of the purchase service still needs only a few messages, and no message comes
 * near the broker's frame limit.
 */
const rowsMax = 256;

const events = {
  PENDING: 'order.created',
  FULFILLED: 'order.fulfilled',
  CLOSED: 'order.closed',
} as const satisfies Partial<Record<OrderState, MessageName>>;

/**
 * Sends messages about changed orders, through the outbox of the transaction that changed them. Pass the orders as they
 * were written.
 */
@Injectable()
export class OrderAnnouncer {
  /** Follows the syncs, because Redis is sent every change that matters to a purchase limit. */
  readonly revisions = new SaleRevisions();

  constructor(
    private readonly outbox: Outbox,
    private readonly vouchers: VoucherItems,
  ) {}

  /**
   * Sends sync-stock to Redis: whether each order holds units, and whether that is final. Redis applies rows by their
   * version.
   * @param allotments new allotments of the lane, if all orders belong to one lane; Redis applies them before the rows
   */
  async sync(tx: Transaction, orders: readonly CountedOrder[], allotments: readonly Allotment[] = []): Promise<void> {
    const lanes = Map.groupBy(orders, (order) => `${order.saleId}/${order.lane}`);
    const bodies = [...lanes.values()].flatMap((group) =>
      chunks(group, rowsMax).map((chunk, index) => ({
        saleId: chunk[0]!.saleId,
        lane: chunk[0]!.lane,
        rows: chunk.map(syncRow),
        ...(index === 0 && allotments.length > 0 ? { allotments: [...allotments] } : {}),
      })),
    );
    for (const { saleId } of bodies) this.revisions.note(tx, saleId);
    await this.outbox.add(tx, 'sync-stock', bodies, { canWait: allotments.length === 0 && arePaidInRush(orders) });
  }

  /** As {@link sync}, but always in one message, in this order. All orders belong to one lane. */
  async syncTogether(
    tx: Transaction,
    { saleId, lane }: Pick<OrderRow, 'saleId' | 'lane'>,
    orders: readonly CountedOrder[],
    allotments: readonly Allotment[],
  ): Promise<void> {
    if (orders.length === 0 && allotments.length === 0) return;
    const changed = allotments.length > 0 ? { allotments: [...allotments] } : {};
    this.revisions.note(tx, saleId);
    await this.outbox.add(tx, 'sync-stock', [{ saleId, lane, rows: orders.map(syncRow), ...changed }]);
  }

  /**
   * As {@link sync}, for new orders of one lane whose reservations Redis has. Redis only needs the numbers of those that
   * got what it promised. The newest row is sent in any case, because it shows Redis how far Postgres is.
   */
  async confirm(tx: Transaction, orders: readonly OrderRow[], epoch: number): Promise<void> {
    if (orders.length === 0) return;
    const newest = orders.reduce((one, other) => (other.number > one.number ? other : one));
    const { saleId, lane } = newest;
    const numbers = orders.map(({ number }) => number).sort((a, b) => a - b);
    const rows = orders.filter((order) => order === newest || order.state !== 'PENDING').map(syncRow);
    const bodies = chunks(rows, rowsMax).map((chunk, index) => ({
      saleId,
      lane,
      rows: chunk,
      ...(index === 0 ? { decided: { epoch, numbers } } : {}),
    }));
    await this.outbox.add(tx, 'sync-stock', bodies);
  }

  /**
   * Sends order.created, order.fulfilled or order.closed, depending on the state. Ignores orders in other states.
   * @param more fields for all of these events
   */
  async notify(
    tx: Transaction,
    orders: readonly OrderRow[],
    more: Pick<OrderEvent, 'handedOver' | 'byShop' | 'replacedBy' | 'won' | 'passesOn' | 'fromQueue' | 'soldOut'> = {},
  ): Promise<void> {
    const announced = orders.filter(({ state }) => Object.hasOwn(events, state));
    if (announced.length > 0) tx.afterCommit(() => countOrders(announced));
    const payments = await readPayingPayments(tx, orders.filter(isRefunded));
    const money = await this.moneyOf(tx, announced);
    for (const [state, event] of Object.entries(events)) {
      const inState = orders.filter((order) => order.state === state);
      if (inState.length === 0) continue;
      const lines = await presentLines(tx, inState);
      const bodies = bodiesOf(inState, (order) => ({
        ...orderEvent(order, payments.get(order.rid)),
        ...lines.get(order.rid),
        ...money.get(order.rid),
        ...more,
      }));
      await this.outbox.add(tx, event, bodies);
    }
  }

  /**
   * Sends order.paid.
   * @param arePaidExactly each buyer has paid the price, so the payments are not read
   */
  async paid(tx: Transaction, orders: readonly OrderRow[], arePaidExactly: boolean): Promise<void> {
    if (orders.length === 0) return;
    tx.afterCommit(() => countOrders(orders));
    const money = arePaidExactly ? await this.taxOf(tx, orders) : await this.moneyOf(tx, orders);
    const lines = await this.firstLines(tx, orders);
    const bodies = bodiesOf(orders, (order) => ({
      ...orderEvent(order),
      ...lines.get(order.rid),
      ...money.get(order.rid),
    }));
    await this.outbox.add(tx, 'order.paid', bodies, { canWait: arePaidInRush(orders) });
  }

  /** Sends order.payment-due. All orders belong to this sale. */
  async paymentDue(tx: Transaction, sale: SaleCopy, orders: readonly OrderRow[]): Promise<void> {
    await this.outbox.add(tx, 'order.payment-due', deadlineBodies(sale, orders));
  }

  async extended(tx: Transaction, sale: SaleCopy, order: OrderRow): Promise<void> {
    await this.outbox.add(tx, 'order.extended', deadlineBodies(sale, [order]));
  }

  /** Sends order.changed. Ignores orders that were never paid. */
  async changed(
    tx: Transaction,
    orders: readonly OrderRow[],
    more: Pick<OrderEvent, 'byParcel' | 'byBuyerWithdrawal'> = {},
  ): Promise<void> {
    const paid = orders.filter(({ paidAt }) => paidAt !== null);
    const eventOf = await withLines(tx, paid);
    await this.outbox.add(
      tx,
      'order.changed',
      bodiesOf(paid, (order) => ({ ...eventOf(order), ...more })),
    );
  }

  /** Tells the merchant that the buyer has withdrawn from the purchase, and has the buyer's confirmation sent. */
  async buyerWithdrew(
    tx: Transaction,
    order: OrderRow,
    withdrawal: MessageBody<'confirm-buyer-withdrawal'>['withdrawal'],
  ): Promise<void> {
    await this.changed(tx, [order], { byBuyerWithdrawal: true });
    await this.outbox.add(tx, 'confirm-buyer-withdrawal', [
      { saleId: order.saleId, order: orderEvent(order), withdrawal },
    ]);
  }

  /** Sends order.replaced: the buyer's late payment bought the units again, as order `newRid`. */
  async replaced(tx: Transaction, order: OrderRow, newRid: string): Promise<void> {
    await this.outbox.add(tx, 'order.replaced', [
      { saleId: order.saleId, orders: [{ ...orderEvent(order), replacedBy: newRid }] },
    ]);
  }

  /** Sends order.kept: the buyers keep what they have, although their sale was withdrawn. */
  async kept(tx: Transaction, saleId: string, orders: readonly OrderRow[]): Promise<void> {
    await this.outbox.add(tx, 'order.kept', bodiesOfSale(saleId, orders, await withLines(tx, orders)));
  }

  /**
   * Sends order.part-refunded: the buyer gets back parts of the money, and keeps the order.
   * @param payment the money of the order's payment, including these parts
   */
  async partRefunded(
    tx: Transaction,
    order: OrderRow,
    parts: readonly (RefundKey & { amount: number; items: ItemQuantity[] | null; shipping: number | null })[],
    { returned, chargedBack }: Pick<PaymentMoney, 'returned' | 'chargedBack'>,
  ): Promise<void> {
    const eventOf = await withLines(tx, [order]);
    const money = await this.moneyOf(tx, [order]);
    const orders = parts.map(({ amount, items, shipping, ...key }) => ({
      ...eventOf(order),
      ...money.get(order.rid),
      part: { id: refundIdOf(key), amount, items, ...(shipping === null ? {} : { shipping }) },
      returned: returned - chargedBack,
      ...(chargedBack > 0 && { chargedBack }),
      returnedAtMs: Date.now(),
    }));
    await this.outbox.add(tx, 'order.part-refunded', [{ saleId: order.saleId, orders }]);
  }

  /** Sends refund.wanted: the shop gets an event with the order, whose `refunds` say what it must return. All orders belong to one sale. */
  async refundWanted(tx: Transaction, saleId: string, orders: readonly OrderRow[]): Promise<void> {
    await this.outbox.add(tx, 'refund.wanted', bodiesOfSale(saleId, orders));
  }

  /**
   * Sends payment.returned: the buyers get money back that could not pay for these orders. All orders belong to one
   * sale.
   * @param taken what each buyer has paid, by order
   */
  async returned(
    tx: Transaction,
    saleId: string,
    orders: readonly OrderRow[],
    taken: ReadonlyMap<string, number>,
  ): Promise<void> {
    const lines = await presentLines(tx, orders);
    const eventOf = (order: OrderRow): OrderEvent => ({
      ...orderEvent(order, { taken: taken.get(order.rid)!, refundedParts: 0, chargedBack: 0 }),
      ...lines.get(order.rid),
    });
    await this.outbox.add(tx, 'payment.returned', bodiesOfSale(saleId, orders, eventOf));
  }

  /** The money of those orders that were paid, by id. */
  private async moneyOf(tx: Transaction, orders: readonly OrderRow[]): Promise<Map<string, EventMoney>> {
    const paid = orders.filter(({ paidAt }) => paidAt !== null);
    const found = new Map<string, EventMoney>();
    for (const [rid, money] of await readOrderMoney(tx, paid, await this.taxedItemsOf(tx, paid))) {
      const { discount, surplus, taken, tax } = money;
      found.set(rid, { money, ...(discount + surplus === 0 ? {} : { taken }), ...(tax && { tax }) });
    }
    return found;
  }

  /** Only the tax of paid orders, by id. An order without a rate or a charge costs no statement. */
  private async taxOf(tx: Transaction, orders: readonly OrderRow[]): Promise<Map<string, EventMoney>> {
    const hasTaxedItem = await this.taxedItemsOf(tx, orders);
    const wanted = orders.filter((order) => mayHaveTax(order, hasTaxedItem));
    return new Map([...(await taxOfOrders(tx, wanted))].map(([rid, tax]) => [rid, { tax }]));
  }

  /** Tells for each of these orders whether one of its items has a tax rate. */
  private async taxedItemsOf(tx: Transaction, orders: readonly OrderRow[]): Promise<(order: PricedOrder) => boolean> {
    const taxed = new Map<string, ReadonlySet<string>>();
    for (const { saleId } of orders)
      if (!taxed.has(saleId)) taxed.set(saleId, await this.vouchers.withTaxRate(saleId, tx));
    return ({ saleId, items }) => items.some(({ itemId }) => taxed.get(saleId)!.has(itemId));
  }

  /** An order that has just been paid has no moves, so its lines cost no statement. */
  private async firstLines(tx: Transaction, orders: readonly OrderRow[]): Promise<Map<string, EventOrderLines>> {
    const found = new Map<string, EventOrderLines>();
    for (const [saleId, ofSale] of Map.groupBy(orders, (order) => order.saleId)) {
      const vouchers = await this.vouchers.ofSale(saleId, tx);
      for (const order of ofSale) found.set(order.rid, { lines: orderLinesOf(order, vouchers), linesVersion: 0 });
    }
    return found;
  }
}

/** A payment frees no units, and the buyer's page reads it from Postgres. So in a rush, its messages can wait for others. */
const arePaidInRush = (orders: readonly OrderRow[]): boolean =>
  orders.length >= 3 && orders.every(({ state }) => state === 'PAID');

type EventMoney = Pick<OrderEvent, 'money' | 'taken' | 'tax'>;
type EventOrderLines = Pick<OrderEvent, 'lines' | 'linesVersion'>;

/** The lines of those orders that were paid, by id. */
async function presentLines(tx: Transaction, orders: readonly OrderRow[]): Promise<Map<string, EventOrderLines>> {
  const paid = orders.filter(({ paidAt }) => paidAt !== null);
  const found = await readOrderLines(tx, paid);
  return new Map([...found].map(([rid, { lines, moves }]) => [rid, { lines, linesVersion: moves.length }]));
}

async function withLines(tx: Transaction, orders: readonly OrderRow[]): Promise<(order: OrderRow) => OrderEvent> {
  const lines = await presentLines(tx, orders);
  return (order) => ({ ...orderEvent(order), ...lines.get(order.rid) });
}

/** The bodies of the messages about these orders. Each is about one sale. */
const bodiesOf = (orders: readonly OrderRow[], eventOf?: (order: OrderRow) => OrderEvent) =>
  [...Map.groupBy(orders, ({ saleId }) => saleId)].flatMap(([saleId, some]) => bodiesOfSale(saleId, some, eventOf));

const bodiesOfSale = (
  saleId: string,
  orders: readonly OrderRow[],
  eventOf: (order: OrderRow) => OrderEvent = orderEvent,
) => chunks(orders, rowsMax).map((chunk) => ({ saleId, orders: chunk.map((order) => eventOf(order)) }));

/** They say which orders were won, because only a winner's email may carry a link that needs no login. */
const deadlineBodies = (sale: SaleCopy, orders: readonly OrderRow[]) =>
  bodiesOfSale(sale.saleId, orders, (order) => ({
    ...orderEvent(order),
    ...(isRaffle(sale) ? { won: true } : order.offeredAt !== null && { fromQueue: true }),
  }));

/** What Redis has to store for this order. */
export function syncRow(order: CountedOrder): SyncRow {
  return {
    rid: order.rid,
    accountId: holderOf(order.accountId),
    ipHash: order.ipHash,
    items: order.items,
    number: order.number,
    reservedAtMs: order.reservedAt.getTime(),
    version: order.version,
    holds: holdsUnits(order.state) || isBurned(order),
    settled: isSettled(order.state),
    ...(order.refundedUnits ? { refunded: allOf(order.refundedUnits) } : {}),
    ...unpaidFields(order),
  };
}

const isRefunded = ({ state, paidAt, amount }: OrderRow): boolean =>
  state === 'CLOSED' && paidAt !== null && amount > 0;

/** @param money of the payment that goes back */
function orderEvent(
  order: OrderRow,
  money?: Pick<PaymentMoney, 'taken' | 'refundedParts' | 'chargedBack'>,
): OrderEvent {
  const cause = causeOf(order);
  const charges = chargesOf(order);
  return {
    rid: order.rid,
    accountId: order.accountId,
    version: order.version,
    state: publicState(order.state, order.payBy),
    reason: order.state === 'CLOSED' ? order.reason : null,
    amount: order.amount,
    ...(charges.length === 0 ? {} : { charges }),
    ...(order.shipping === null ? {} : { shipping: order.shipping }),
    currency: order.currency,
    payByMs: order.payBy?.getTime() ?? null,
    updatedAtMs: order.updatedAt.getTime(),
    items: order.items,
    number: order.number,
    ...(order.reference === null ? {} : { reference: order.reference }),
    ...(order.shopOrderNumber === null ? {} : { shopOrderNumber: order.shopOrderNumber }),
    ...(order.terms && (order.state === 'PENDING' || order.state === 'PAID') ? { terms: order.terms } : {}),
    ...(isPaidBack(order) ? { paidBack: true } : {}),
    ...(isRefunded(order) ? { refunded: true } : {}),
    ...(money && money.taken !== order.amount ? { taken: money.taken } : {}),
    ...(money?.refundedParts ? { returnedBefore: money.refundedParts } : {}),
    ...(money?.chargedBack ? { chargedBack: money.chargedBack } : {}),
    ...(cause ? { cause } : {}),
    ...(order.state === 'REFUNDING' ? { refunding: true } : {}),
    ...(order.paidAt === null ? {} : { paidAtMs: order.paidAt.getTime() }),
  };
}
