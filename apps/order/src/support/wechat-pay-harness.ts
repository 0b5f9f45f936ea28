import { randomUUID } from 'node:crypto';
import type { Actor, SaleDocument } from '@floodgate/contracts';
import { WechatPayProvider, type PaymentOrder, type WechatPaySettings } from '@floodgate/payment-providers';
import { Jobs, neverSql } from '@floodgate/platform';
import { expect } from '@jest/globals';
import { WalletTradeStore } from '../payment/provider/wallet-trade.store.js';
import { PaymentWebhookHandler } from '../payment/race/payment-webhook-handler.js';
import { RefundWorker } from '../payment/refund/refund-worker.js';
import { accepted } from './accepted.js';
import type { OrderHarness, Placed } from './order-harness.js';
import { WalletWorld } from './race-world.js';
import { decide } from './sandbox-provider-harness.js';

export const operator: Actor = { accountId: 'o-1', roles: ['operator'] };

export type Started = Placed & { paymentId: string; payment: PaymentOrder };

/** The order service with the fake WeChat Pay. Only the test runs the refund worker. */
export class WechatPayHarness {
  private readonly others: WechatPayProvider[] = [];

  private constructor(
    readonly world: WalletWorld,
    private readonly sale: SaleDocument,
  ) {}

  static async start(): Promise<WechatPayHarness> {
    const world = await WalletWorld.start('wechat-pay');
    await world.order.service.get(Jobs).stop('refund', 'payment-poller', 'settlement-timer');
    return new WechatPayHarness(world, await world.order.sale({ currency: 'CNY' }, 100));
  }

  get order(): OrderHarness {
    return this.world.order;
  }
  get provider(): WechatPayProvider {
    return this.world.provider as WechatPayProvider;
  }
  get trades(): WalletTradeStore {
    return new WalletTradeStore(this.order.database);
  }

  /** A provider with other settings. */
  providerWith(changes: Partial<WechatPaySettings>): WechatPayProvider {
    this.others.push(new WechatPayProvider({ ...this.provider.settings, ...changes }, this.trades));
    return this.others.at(-1)!;
  }

  /** Calls the sandbox's own API, which controls the fake. */
  async control(method: 'PUT' | 'POST', path: string, body: object): Promise<void> {
    const response = await fetch(new URL(path, this.provider.settings.url), {
      method,
      headers: { authorization: 'Bearer the API key of the shop', 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`the sandbox answered ${path} with ${text}`);
  }

  /** An order with a payment that has no trade yet. */
  async started(provider = 'wechat-pay'): Promise<Started> {
    const placed = await this.order.order(this.sale);
    const { paymentId } = accepted(await this.order.startPayment(placed, { provider })).payment;
    return { ...placed, paymentId, payment: (await this.trades.find(paymentId))!.order };
  }

  async paid(): Promise<Started> {
    const started = await this.started();
    await decide(await this.world.open(started.payment), { outcome: 'capture' });
    const found = await this.provider.read(started.paymentId);
    await this.order.service.get(PaymentWebhookHandler).handleResponse('wechat-pay', found!);
    expect(await this.order.state(started)).toBe('PAID');
    return started;
  }

  /** Moves a payment and its refunds to the noon of an earlier day in China, on both sides. */
  async age({ paymentId }: Started, day: string): Promise<void> {
    const at = new Date(`${day}T12:00:00+08:00`);
    await this.control('POST', `/v1/wechat-pay/trades/${paymentId}/age`, { atMs: at.getTime() });
    await this.order.database.query('UPDATE payment SET updated_at = $2 WHERE payment_id = $1', [
      paymentId,
      at.toISOString(),
    ]);
  }

  /** Staff refund the whole order. */
  async refund({ rid }: Placed): Promise<void> {
    const request = { actor: operator, rid, key: randomUUID(), reason: 'broken', units: 'sell' } as const;
    expect(await this.order.service.client.request('refund-order', request)).toMatchObject({ ok: true });
  }

  /** Tries the payment's refund now, unless it waits for staff. Returns its row. */
  async tryRefund({ paymentId }: Started): Promise<{ state: string; isForStaff: boolean; error: string | null }> {
    const { database, service } = this.order;
    await database.query(
      `UPDATE refund SET next_attempt_at = clock_timestamp() + CASE payment_id WHEN $1 THEN interval '0' ELSE interval '1 hour' END
       WHERE next_attempt_at < ${neverSql}`,
      [paymentId],
    );
    await service.get(RefundWorker).run();
    const [row] = await database.query<{ state: string; isForStaff: boolean; error: string | null }>(
      `SELECT state, next_attempt_at = ${neverSql} AS "isForStaff", last_error AS error FROM refund WHERE payment_id = $1`,
      [paymentId],
    );
    return row!;
  }

  async stop(): Promise<void> {
    await Promise.all(this.others.map((one) => one.disconnect()));
    await this.world.stop();
  }
}
