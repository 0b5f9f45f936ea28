import { randomBytes } from 'node:crypto';
import { because, refuse, refuseField, saleOfReservation, type RequestOf, type Refusal } from '@floodgate/contracts';
import type { PaymentProvider } from '@floodgate/payment-providers';
import { Batcher, Database, pauseBetweenBatchesMs, type BatcherOptions, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import {
  IdempotencyKeyStore,
  type StoredResponse,
  type KeyScope,
} from '../../purchase/idempotency/idempotency-key.store.js';
import { Deadlines } from '../../purchase/deadline/deadlines.js';
import { beingPaid, type OrderToPay } from '../../purchase/order/order-row.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { publicState } from '../../purchase/order/order-transitions.js';
import { lockStock } from '../../stock/ledger/lane-stock.js';
import {
  endsTooSoon,
  isLive,
  moneyOf,
  PaymentStore,
  type NewPayment,
  type PaymentRow,
} from '../money-records/payment.store.js';
import { ReplacedPaymentStore } from '../money-records/replaced-payment.store.js';
import { amountError } from './amount-error.js';
import { startResponse } from './start-response.js';

/** A request to start a payment, with the provider that it names. */
export interface PaymentStart {
  request: RequestOf<'start-payment'>;
  provider: PaymentProvider;
  /** False: the buyer named no provider, so a live payment at any provider will do. */
  isChosen: boolean;
}

/**
 * What a start finds before the provider is asked: an earlier answer, a refusal, or the order's live payment. `opened`: this start has
 * made a payment that needs no call to the provider, so its response is final.
 */
export type Claim =
  | { kind: 'bound' | 'opened'; bound: StoredResponse }
  | { kind: 'refused'; refusal: Refusal }
  | { kind: 'payment'; payment: PaymentRow };
/** `replaceable`: the order's live payment is at another provider, or ends too soon. `overdue`: the deadline has passed. */
type Found = Claim | { kind: 'replaceable'; order: OrderToPay } | { kind: 'overdue'; order: OrderToPay };

/**
 * A request that comes alone does not wait. In a rush, requests that come within 25 ms share a transaction, on a busy
 * machine within 100 ms.
 */
export const together: BatcherOptions = {
  sizeMax: 128,
  batchesInFlightMax: 2,
  gathers: true,
  paceMs: (tookMs) => pauseBetweenBatchesMs(25, tookMs),
};

/** Stores the payment that a buyer starts, before the provider hears of it. Concurrent starts share a transaction. */
@Injectable()
export class PaymentClaims {
  private readonly claims = new Batcher<PaymentStart, Found>((starts) => this.claimAll(starts), together);

  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly payments: PaymentStore,
    private readonly keys: IdempotencyKeyStore,
    private readonly replaced: ReplacedPaymentStore,
    private readonly deadlines: Deadlines,
  ) {}

  /** Returns the payment to open. It replaces a live payment that is at another provider or ends too soon. */
  async claim(start: PaymentStart): Promise<Claim> {
    let found = await this.claims.request(start);
    if (found.kind === 'overdue' || (found.kind === 'payment' && found.payment.expiresAt.getTime() <= Date.now())) {
      // Right after an outage, a buyer can get here before the sweeper has moved her deadline.
      await this.deadlines.credit([start.request.rid]);
      found = await this.claims.request(start);
    }
    if (found.kind === 'replaceable') found = await this.replace(start, found.order);
    if (found.kind === 'replaceable') throw new Error(`the payment of ${start.request.rid} was not replaced`);
    return found.kind === 'overdue' ? { kind: 'refused', refusal: notPayable(found.order) } : found;
  }

  /** Ends a payment that its provider refused for good. */
  refused({ paymentId }: PaymentRow): Promise<void> {
    return this.payments.refused(paymentId);
  }

  private claimAll(starts: readonly PaymentStart[]): Promise<Found[]> {
    return this.database.transaction((tx) => this.claimIn(tx, starts, false));
  }

  private async replace(start: PaymentStart, { saleId, lane }: OrderToPay): Promise<Found> {
    const [found] = await this.database.transaction(async (tx) => {
      // Webhooks lock payments before their orders. Holding the lane's lock prevents a deadlock with them.
      await lockStock(tx, saleId, new Map([[lane, []]]));
      return this.claimIn(tx, [start], true);
    });
    return found!;
  }

  private async claimIn(tx: Transaction, starts: readonly PaymentStart[], mayReplace: boolean): Promise<Found[]> {
    // The row locks serialize a start and a close of the same order, so that no payment begins after the close.
    const orders = await this.lock(
      tx,
      starts.map(({ request }) => request.rid),
    );
    const payments = Map.groupBy(await this.payments.ofOrders(tx, [...orders.values()]), ({ rid }) => rid);
    // A response is stored only for a payment, and payments leave only orders that have ended. So the first start of an
    // order has no stored answer.
    const isFirst = ({ request: { rid } }: PaymentStart): boolean =>
      orders.get(rid)?.state === 'PENDING' && !payments.has(rid);
    const bound = await this.storedResponses(
      tx,
      starts.filter((start) => !isFirst(start)),
    );
    const open = starts.filter((start) => !bound.get(start));
    const live = new Map<string, PaymentRow>();
    for (const [rid, ofOrder] of payments) {
      const payment = ofOrder.find(isLive);
      if (payment && isPayable(orders.get(rid)!)) live.set(rid, payment);
    }
    const startedBy = ({ request }: PaymentStart): PaymentRow | undefined =>
      payments.get(request.rid)?.find(({ startKey }) => startKey === request.key);
    const fresh = new Map<string, NewPayment>();
    const makers = new Set<PaymentStart>();
    for (const start of open) {
      const { request } = start;
      const order = orders.get(request.rid);
      const other = live.get(request.rid);
      const isFree = !startedBy(start) && (!other || (mayReplace && !suits(other, start, order!)));
      if (!isFree || fresh.has(request.rid) || !isOwn(start, order) || refusalOf(start, order) !== null) continue;
      fresh.set(request.rid, newPayment(start, order));
      makers.add(start);
    }
    if (mayReplace) await this.replaced.replaceLive(tx, [...fresh.values()]);
    for (const rid of fresh.keys()) live.delete(rid);
    for (const payment of await this.payments.insert(tx, [...fresh.values()])) {
      live.set(payment.rid, payment);
      payments.set(payment.rid, [...(payments.get(payment.rid) ?? []), payment]);
    }
    return starts.map((start) => {
      const order = orders.get(start.request.rid);
      const started = isOwn(start, order) ? startedBy(start) : undefined;
      if (started && makers.has(start)) return { kind: 'opened', bound: startResponse(started) };
      return foundOf(
        start,
        bound.get(start) ?? (started ? startResponse(started) : null),
        order,
        live.get(start.request.rid),
      );
    });
  }

  private async storedResponses(
    tx: Transaction,
    starts: readonly PaymentStart[],
  ): Promise<Map<PaymentStart, StoredResponse | null>> {
    const scopes = starts.map(({ request }) => scopeOf(request));
    const responses = scopes.length === 0 ? [] : await this.keys.findAll(tx, scopes);
    return new Map(starts.map((start, index) => [start, responses[index] ?? null]));
  }

  private async lock(tx: Transaction, rids: readonly string[]): Promise<Map<string, OrderToPay>> {
    const sales = Map.groupBy(new Set(rids), saleOfReservation);
    const found = new Map<string, OrderToPay>();
    for (const saleId of [...sales.keys()].filter((id) => id !== null).sort()) {
      for (const order of await this.orders.lockToPay(tx, saleId, sales.get(saleId) ?? [])) found.set(order.rid, order);
    }
    return found;
  }
}

export const scopeOf = (request: RequestOf<'start-payment'>): KeyScope => ({
  accountId: request.accountId,
  route: 'start-payment',
  subject: request.rid,
  key: request.key,
});

const isPayable = (order: OrderToPay): boolean => order.state === 'PENDING' && order.payBy !== null;

function foundOf(
  start: PaymentStart,
  bound: StoredResponse | null,
  order: OrderToPay | undefined,
  payment: PaymentRow | undefined,
): Found {
  if (bound) return { kind: 'bound', bound };
  if (!isOwn(start, order)) return { kind: 'refused', refusal: refuse('NOT_FOUND', 'own-order-not-found') };
  if (payment && suits(payment, start, order)) return { kind: 'payment', payment };
  const refusal = refusalOf(start, order);
  if (refusal) return { kind: 'refused', refusal };
  // If there is no payment, the time to pay was over, and none was inserted.
  return { kind: payment ? 'replaceable' : 'overdue', order };
}

const suits = (payment: PaymentRow, { request, isChosen }: PaymentStart, { payBy }: OrderToPay): boolean =>
  (payment.provider === request.provider || !isChosen) && !endsTooSoon(payment, payBy);

const isOwn = ({ request }: PaymentStart, order: OrderToPay | undefined): order is OrderToPay =>
  order?.accountId === request.accountId;

/**
 * Why no new payment of this order can begin at the chosen provider, or null. Whether the time to pay is over is
 * checked later, by the database's clock.
 */
function refusalOf({ request, provider }: PaymentStart, order: OrderToPay): Refusal | null {
  if (!isPayable(order)) return notPayable(order);
  if (order.isInShopCheckout) return beingPaid();
  if (request.lacksAddress) return refuse('INVALID_TRANSITION', 'address-needed-to-pay', { state: 'ORDERED' });
  const error = amountError(provider, moneyOf(order));
  return error === null ? null : refuseField('/provider', because('amount-not-payable', { problem: error }));
}

function notPayable(order: OrderToPay): Refusal {
  const cause = order.state === 'PENDING' ? 'payment-window-over' : 'order-not-payable';
  return refuse('INVALID_TRANSITION', cause, { state: publicState(order.state, order.payBy) });
}

function newPayment({ request, provider }: PaymentStart, order: OrderToPay): NewPayment {
  const paymentId = `pay-${randomBytes(16).toString('base64url')}`;
  const redirectUrl = provider.knownAddress(paymentId);
  return {
    paymentId,
    saleId: order.saleId,
    rid: order.rid,
    provider: request.provider,
    amount: order.amount,
    shipping: order.shipping,
    currency: order.currency,
    state: redirectUrl === null ? 'STARTING' : 'OPEN',
    redirectUrl,
    returnUrl: request.returnUrl,
    expiresAt: order.payBy!,
    pays: false,
    openedFor: null,
    startKey: redirectUrl === null ? null : request.key,
    language: request.language ?? null,
    mail: provider.needsMail ? (request.mail ?? null) : null,
  };
}
