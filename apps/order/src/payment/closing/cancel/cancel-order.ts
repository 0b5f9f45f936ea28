import {
  accept,
  refuse,
  saleOfReservation,
  type RequestOf,
  type EndCause,
  type Outcome,
  type Refusal,
  type ReleaseReason,
  type Reservation,
} from '@floodgate/contracts';
import { Batchers, crashPoint, Database, type LaneKey, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { IdempotencyKeyStore, type KeyScope } from '../../../purchase/idempotency/idempotency-key.store.js';
import { beingPaid, type OrderRow } from '../../../purchase/order/order-row.js';
import { OrderStore } from '../../../purchase/order/order.store.js';
import { publicState } from '../../../purchase/order/order-transitions.js';
import { PurchaseService } from '../../../purchase/place-order/purchase.service.js';
import { oneAfterTheOther, OrderCloser } from '../close/order-closer.js';
import { DeclineOrder, type Access } from './decline-order.js';

type WithoutKey = Omit<RequestOf<'cancel-order'>, 'key'>;
interface Canceller {
  /** Called in the transaction that starts the cancellation, but not if it was started before. */
  started?: (tx: Transaction) => Promise<void>;
  cause?: EndCause;
  /** Only the merchant can cancel during its own checkout, because nobody else knows whether the buyer was charged. */
  isMerchant?: boolean;
}
export type Cancelled = { replayed: boolean; cancelled: { id: string; state: string } };

const reason: ReleaseReason = 'cancelled-by-buyer';
/**
 * Each round brings the order one step closer to its end. No order needs this many rounds, so reaching the limit means
 * a bug.
 */
const roundsMax = 8;
/**
 * For this time the sweeper leaves the order alone. Otherwise both could ask the payment provider about it at the same
 * time.
 */
const leaseSeconds = 2;

/** Cancels an unpaid order for its buyer: before it exists, while it waits for payment, or while it is stuck. */
@Injectable()
export class CancelOrder {
  private readonly unplaced = new Batchers(
    (lane: LaneKey, all: Reservation[]) => this.tombstone(lane, all),
    oneAfterTheOther,
  );

  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly keys: IdempotencyKeyStore,
    private readonly purchaseService: PurchaseService,
    private readonly closer: OrderCloser,
    private readonly declineOrder: DeclineOrder,
  ) {}

  /**
   * Accepts the request once the units are released. Refusals: NOT_FOUND, INVALID_TRANSITION (paid and not declinable, or
   * released for another reason), FORBIDDEN (a link, after the codes were read), and UNAVAILABLE if the provider did not say whether
   * the order was paid. In this case the sweeper finishes the cancellation, and a later request gets the result.
   */
  async cancel(request: RequestOf<'cancel-order'>, access: Access): Promise<Outcome<Cancelled>> {
    const scope: KeyScope = {
      accountId: request.accountId,
      route: 'cancel-order',
      subject: request.rid,
      key: request.key,
    };
    const bound = await this.keys.find(scope);
    if (bound) return accept({ replayed: true, cancelled: bound.body as Cancelled['cancelled'] });
    const refusal = await this.release(request);
    if (refusal?.code !== 'INVALID_TRANSITION') return refusal ?? this.bind(scope);
    const result = await this.declineOrder.decline(request.rid, request.accountId, access);
    if (result === 'needs-login') return refuse('FORBIDDEN', 'decline-needs-login');
    return result === 'declined' ? this.bind(scope) : refusal;
  }

  /** Does the same for a request without a key. Returns null once the units are released. */
  async release(request: WithoutKey, canceller: Canceller = {}): Promise<Refusal | null> {
    for (let round = 0; round < roundsMax; round++) {
      const order = await this.orders.find(request.rid, request.accountId);
      if (order?.state === 'CLOSED' && order.reason === reason) return null;
      const refusal = order ? await this.takeStep(order, canceller) : await this.cancelUnplaced(request);
      if (refusal) return refusal;
    }
    throw new Error(`order ${request.rid} does not reach a final state`);
  }

  /** Takes one step towards the closed order. Returns a refusal if it cannot be cancelled. */
  private async takeStep(order: OrderRow, { started, cause, isMerchant }: Canceller): Promise<Refusal | null> {
    const { saleId, rid } = order;
    switch (order.state) {
      case 'PENDING':
        return this.commit(async (tx) => {
          const [locked] = await this.orders.lockToPay(tx, saleId, [rid]);
          if (locked?.isInShopCheckout && !isMerchant) return beingPaid();
          const closing = await this.orders.startClosing(tx, saleId, [rid], reason, leaseSeconds, cause);
          if (closing.length > 0) await started?.(tx);
          return null;
        });
      case 'CLOSING': {
        const result = (await this.closer.finish([{ saleId, rid, reason: order.reason ?? reason }])).get(rid);
        // If a capture was handled meanwhile, the next round sees the paid order.
        if (result?.word !== 'unknown' || (await this.orders.find(rid))?.state !== 'CLOSING') return null;
        return refuse('UNAVAILABLE', 'payment-result-unknown');
      }
      case 'STUCK':
        await this.commit(async (tx) => {
          const closed = await this.purchaseService.closeOrders(tx, saleId, [rid], reason, cause);
          if (closed.length > 0) await started?.(tx);
        });
        return null;
      case 'PAID':
      case 'FULFILLED':
      case 'REFUNDING':
      case 'CLOSED':
        return refuse('INVALID_TRANSITION', 'order-not-cancellable', {
          state: publicState(order.state, order.payBy),
        });
      default:
        return order.state satisfies never;
    }
  }

  /**
   * Cancels an order that does not exist yet: writes a CLOSED row, so that the place-order message cannot create the
   * order later. Returns NOT_FOUND if Redis has no such reservation of this account either.
   */
  private async cancelUnplaced({ rid, accountId, reservation }: WithoutKey): Promise<Refusal | null> {
    const saleId = saleOfReservation(rid);
    if (saleId === null || reservation?.rid !== rid || reservation.accountId !== accountId)
      return refuse('NOT_FOUND', 'own-order-not-found');
    const { lane, ...reserved } = reservation;
    return this.unplaced.request([saleId, lane], reserved);
  }

  private async tombstone([saleId, lane]: LaneKey, reservations: readonly Reservation[]): Promise<null[]> {
    await this.commit((tx) => this.purchaseService.tombstone(tx, saleId, lane, reservations, reason));
    return reservations.map(() => null);
  }

  private async commit<T>(work: (tx: Transaction) => Promise<T>): Promise<T> {
    const result = await this.database.transaction(async (tx) => {
      const done = await work(tx);
      crashPoint('cancel.before-commit');
      return done;
    });
    crashPoint('cancel.after-commit');
    return result;
  }

  private async bind(scope: KeyScope): Promise<Outcome<Cancelled>> {
    const cancelled = { id: scope.subject, state: 'RELEASED' };
    const { first } = await this.commit((tx) =>
      this.keys.bind(tx, scope, { fingerprint: '', status: 202, body: cancelled }),
    );
    return accept({ replayed: !first, cancelled });
  }
}
