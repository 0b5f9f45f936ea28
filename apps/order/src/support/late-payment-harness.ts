import {
  reacquiredId,
  unpackItems,
  type ResponseOf,
  type RequestOf,
  type AttemptResult,
  type AuditView,
  type SaleDocument,
  type View,
} from '@floodgate/contracts';
import { Answers, Jobs } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { expect } from '@jest/globals';
import { Controller } from '@nestjs/common';
import { PaymentWebhookHandler } from '../payment/race/payment-webhook-handler.js';
import { accepted } from './accepted.js';
import { fakeLanes, FakeSeckill } from './fake-seckill.js';
import { OrderHarness, type Placed } from './order-harness.js';
import { paymentWebhook } from './payment-webhook.js';

/** A response to a reserve request. `reserves`: the units are held and the order is placed, whatever `word` says. */
interface ReserveResponse {
  word: AttemptResult['word'];
  reserves?: boolean;
}
export const reserved: ReserveResponse = { word: 'reserved', reserves: true };

type Attempt = RequestOf<'reserve'>['attempts'][number];
/** The successive answers for each reservation id; the last one is repeated. Without an entry: {@link reserved}. */
export const reserveResponses = new Map<string, ReserveResponse[]>();
/** Every attempt that was received. */
export const reserveAttempts: Attempt[] = [];
let placeOrder: (saleId: string, attempt: Attempt) => Promise<void>;

/** Seckill's reserve endpoint with the responses of the test. */
@Controller()
class FakeReserve {
  @Answers('reserve')
  async reserve({ saleId, attempts }: RequestOf<'reserve'>): Promise<ResponseOf<'reserve'>> {
    const results = await Promise.all(
      attempts.map(async (attempt): Promise<AttemptResult> => {
        reserveAttempts.push(attempt);
        const responses = reserveResponses.get(attempt.rid) ?? [reserved];
        const { word, reserves } = responses.length > 1 ? responses.shift()! : responses[0]!;
        if (reserves) await placeOrder(saleId, attempt);
        return { word };
      }),
    );
    return { results };
  }
}

/** A closed order whose payment was captured too late, and the new order that may replace it. */
export interface LatePayment {
  sale: SaleDocument;
  old: Placed;
  renewed: Placed;
  paymentId: string;
}

/** The order service with a fake seckill, for payments that are captured after their order was closed. */
export class LatePaymentHarness {
  private constructor(readonly at: OrderHarness) {}

  static async start(): Promise<LatePaymentHarness> {
    const at = await OrderHarness.start();
    placeOrder = (saleId, { rid, accountId, ipHash, items }) =>
      at.service.publisher.publish('place-order', {
        saleId,
        lane: 0,
        epoch: 1,
        reservations: [{ rid, accountId, ipHash, items: unpackItems(items), number: 2, reservedAtMs: Date.now() }],
      });
    return new LatePaymentHarness(await at.withSeckill(FakeSeckill, FakeReserve));
  }

  stop(): Promise<void> {
    return this.at.stop();
  }

  /** An order that was closed because it was not paid in time. The provider has captured the payment, but sent no webhook yet. */
  async late(changes: Partial<SaleDocument> = {}, quota = 3): Promise<LatePayment> {
    const { at } = this;
    const sale = await at.sale({ latePayment: 'reacquire', ...changes }, quota);
    const allotments = new Map([[sale.items[0]!.itemId, quota]]);
    fakeLanes.set(sale.saleId, { allotments, rows: new Map(), relayLength: 0 });
    const old = await at.order(sale);
    const { paymentId } = await at.payment(old);
    await at.database.query('UPDATE orders SET pay_by = clock_timestamp() WHERE rid = $1', [old.rid]);
    await eventually(async () => {
      await at.service.get(Jobs).run('sweeper');
      expect(await at.state(old)).toBe('CLOSED payment-timeout');
    });
    at.provider.settle(paymentId, 'captured');
    const renewed = { ...old, rid: reacquiredId(sale.saleId, sale.ridSecret, old.accountId, old.rid) };
    return { sale, old, renewed, paymentId };
  }

  /** Publishes the order of a reservation, as seckill would. */
  placeOrder(saleId: string, attempt: Attempt): Promise<void> {
    return placeOrder(saleId, attempt);
  }

  notify({ old, paymentId }: Pick<LatePayment, 'old' | 'paymentId'>, type: string): Promise<string> {
    return this.at.service.get(PaymentWebhookHandler).handle('sandbox', paymentWebhook(old, paymentId, type));
  }

  async paymentNow(paymentId: string): Promise<object | undefined> {
    const rows = await this.at.database.query(
      `SELECT p.rid, p.state, p.pays, p.opened_for AS "openedFor", r.state AS refund, q.state AS late, q.reason FROM payment p
       LEFT JOIN refund r USING (payment_id) LEFT JOIN reacquisition q USING (payment_id) WHERE payment_id = $1`,
      [paymentId],
    );
    return rows[0];
  }

  refundsOf(paymentId: string): string[] {
    return this.at.provider.refunds.filter((id) => id.includes(paymentId));
  }

  async expectReacquired({ old, renewed, paymentId }: LatePayment): Promise<void> {
    expect(await this.paymentNow(paymentId)).toEqual({
      rid: renewed.rid,
      state: 'CAPTURED',
      pays: true,
      openedFor: old.rid,
      refund: null,
      late: 'REACQUIRED',
      reason: null,
    });
    expect([await this.at.state(old), await this.at.state(renewed)]).toEqual(['CLOSED payment-timeout', 'PAID']);
  }

  async expectRefunded({ old, paymentId }: LatePayment, reason: string): Promise<void> {
    expect(await this.paymentNow(paymentId)).toEqual({
      rid: old.rid,
      state: 'REFUNDED',
      pays: false,
      openedFor: null,
      refund: 'DONE',
      late: 'REFUNDED',
      reason,
    });
    expect(this.refundsOf(paymentId)).toHaveLength(1);
  }

  /** The order's entries in the messages of this name. */
  announced(name: string, rid: string): { rid: string }[] {
    return this.at.service.heard
      .flatMap((message) => (message.name === name ? (message.body as { orders: { rid: string }[] }).orders : []))
      .filter((order) => order.rid === rid);
  }

  async audit(saleId: string): Promise<AuditView> {
    return accepted(await this.at.service.client.request('auditSale', callOf({ path: { id: saleId } })));
  }

  async orderView({ rid, accountId }: Placed): Promise<View.OrderView> {
    return accepted(await this.at.service.client.request('get-order', { rid, accountId }));
  }
}
