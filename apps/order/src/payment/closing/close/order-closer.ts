import type { ReleaseReason } from '@floodgate/contracts';
import { ProviderBusyError, ProviderUnavailableError } from '@floodgate/payment-providers';
import { Batchers, classifyFailure, crashPoint, createLogger, Database, errorText } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { PurchaseService } from '../../../purchase/place-order/purchase.service.js';
import { paymentOrderOf, PaymentStore, type PaymentRow } from '../../money-records/payment.store.js';
import { PaymentProviders } from '../../provider/payment-providers.js';
import { PaymentWebhookHandler } from '../../race/payment-webhook-handler.js';

/** An order in CLOSING, with its reason. */
export interface ClosingOrder {
  saleId: string;
  rid: string;
  reason: ReleaseReason;
}

/**
 * `closed`: the order is closed. `paid`: the buyer paid before the payment could be closed. `unknown`: the payment
 * provider gave no clear answer, so the order keeps its units.
 */
type CloseWord = 'closed' | 'paid' | 'unknown';
export interface CloseResult {
  word: CloseWord;
  problem: string | null;
  /** The provider was not asked yet, because of its rate limit or because the time of this run was over. */
  isWaiting?: boolean;
}

const closed: CloseResult = { word: 'closed', problem: null };
const unknown = (problem: string): CloseResult => ({ word: 'unknown', problem });

/** Closing locks the lane, so a second transaction for the sale would only wait, and occupy a connection meanwhile. */
export const oneAfterTheOther = { sizeMax: 256, batchesInFlightMax: 1, gathers: true };
/** Concurrent requests to the provider. */
const requestsMax = 16;
/** After this time no further payments are closed, because the sweeper's lease of the orders ends a little later. */
const requestsMaxMs = 15_000;
const notRequested: CloseResult = { word: 'unknown', problem: 'the provider was not asked yet', isWaiting: true };

/**
 * Closes orders that are in CLOSING. If an order has an open payment, the payment is first closed at the provider, and
 * only then are the units released. A closed order can therefore not be paid. Orders in CLOSING accept no new payment.
 */
@Injectable()
export class OrderCloser {
  private readonly log = createLogger('order-closer');
  private readonly releases = new Batchers(
    ([saleId]: [string], orders: ClosingOrder[]) => this.release(saleId, orders),
    oneAfterTheOther,
  );

  constructor(
    private readonly database: Database,
    private readonly payments: PaymentStore,
    private readonly providers: PaymentProviders,
    private readonly webhooks: PaymentWebhookHandler,
    private readonly purchaseService: PurchaseService,
  ) {}

  /**
   * Returns the result of every order by its `rid`. The call can be repeated. Throws only if the database is
   * unavailable.
   */
  async finish(orders: readonly ClosingOrder[]): Promise<Map<string, CloseResult>> {
    const results = new Map<string, CloseResult>(orders.map((order) => [order.rid, closed]));
    const live = await this.payments.liveOf(this.database, orders);
    const untilMs = performance.now() + requestsMaxMs;
    for (let at = 0; at < live.length; at += requestsMax) {
      const requested = live.slice(at, at + requestsMax);
      const responses = await Promise.all(requested.map((payment) => this.closePayment(payment)));
      requested.forEach(({ rid }, index) => results.set(rid, responses[index]!));
      const hasResponse = responses.some(({ word }) => word !== 'unknown');
      if (hasResponse && performance.now() < untilMs) continue;
      // If the provider does not answer, further groups would only wait for the same time-out, one after the other.
      for (const { rid } of live.slice(at + requestsMax)) results.set(rid, hasResponse ? notRequested : responses[0]!);
      break;
    }
    const closable = orders.filter((order) => results.get(order.rid)?.word === 'closed');
    await Promise.all(closable.map(async (order) => results.set(order.rid, await this.closeOrder(order))));
    return results;
  }

  private async closePayment(payment: PaymentRow): Promise<CloseResult> {
    try {
      crashPoint('close.before-provider');
      const found = await this.providers.of(payment).close(paymentOrderOf(payment));
      crashPoint('close.after-provider');
      if (found.state === 'open') return unknown('the provider leaves the payment open');
      if (found.state === 'closed' || found.state === 'expired') return closed;
      const outcome = await this.webhooks.handleResponse(payment.provider, found);
      // Such a capture (for example of a wrong amount) needs people to look at it. Until then the units stay held.
      if (found.state === 'captured')
        return outcome === 'mark-paid' ? { word: 'paid', problem: null } : unknown(`captured, and judged ${outcome}`);
      return closed;
    } catch (error) {
      if (classifyFailure(error) === 'infrastructure') throw error;
      if (error instanceof ProviderBusyError) return notRequested;
      const { paymentId } = payment;
      // Only this payment fails; the others are still closed.
      if (error instanceof ProviderUnavailableError)
        this.log.warn({ paymentId, problem: errorText(error) }, 'the provider did not say whether a payment is closed');
      else this.log.error({ paymentId, err: error }, 'the answer of the provider about a payment could not be handled');
      return unknown(errorText(error));
    }
  }

  /** If this order cannot be closed, the others of its batch still are. */
  private async closeOrder(order: ClosingOrder): Promise<CloseResult> {
    try {
      return await this.releases.request([order.saleId], order);
    } catch (error) {
      if (classifyFailure(error) === 'infrastructure') throw error;
      // The sweeper warns if a lane stays locked.
      if (classifyFailure(error) !== 'busy')
        this.log.error({ rid: order.rid, err: error }, 'an order could not be closed');
      return unknown(errorText(error));
    }
  }

  private async release(saleId: string, orders: readonly ClosingOrder[]): Promise<CloseResult[]> {
    const rids = [...new Set(orders.map((order) => order.rid))];
    await this.database.transaction(async (tx) => {
      // The reason stored with each row since CLOSING takes precedence over this one.
      await this.purchaseService.closeOrders(tx, saleId, rids, orders[0]!.reason);
      crashPoint('close.before-commit');
    });
    crashPoint('close.after-commit');
    return orders.map(() => closed);
  }
}
