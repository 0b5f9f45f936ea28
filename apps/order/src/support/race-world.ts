import { randomBytes } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { ResponseOf, Money } from '@floodgate/contracts';
import {
  AlipayProvider,
  providerConfig,
  providerSettings,
  refundNoOf,
  toAlipayId,
  WechatPayProvider,
  type PaymentOrder,
  type PaymentProvider,
  type ProviderWebhook,
  type WalletProvider,
} from '@floodgate/payment-providers';
import { newFakeKeys, walletSettingsFor, walletsOfSandbox } from '@floodgate/platform';
import { AppProcess, freePort, LocalServer } from '@floodgate/platform/testing';
import { z } from 'zod';
import { PaymentProviders } from '../payment/provider/payment-providers.js';
import { WalletTradeStore } from '../payment/provider/wallet-trade.store.js';
import { OrderHarness, price } from './order-harness.js';
import { signatureOf } from './payment-webhook.js';
import { SandboxProviderHarness, statusOf, webhookSecret } from './sandbox-provider-harness.js';

/** A provider with everything that a test of the payment race does there. */
export interface RaceWorld {
  readonly order: OrderHarness;
  readonly provider: PaymentProvider;
  /** Opens a payment whose row exists. Returns the address of the page on which the buyer pays. */
  open(payment: PaymentOrder): Promise<string>;
  /** Delivers a webhook as the provider would write it. Returns the status and the outcome. */
  deliver(content: object, how?: { isForged?: boolean; ageSeconds?: number }): Promise<[number, string]>;
  stop(): Promise<void>;
}

export const newPaymentId = (): string => `pay-${randomBytes(16).toString('base64url')}`;

export async function sandboxWorld(): Promise<RaceWorld> {
  const all = await SandboxProviderHarness.start();
  const provider = all.order.service.get(PaymentProviders).of({ provider: 'sandbox' });
  return {
    order: all.order,
    provider,
    open: async (payment) => (await provider.open(payment)).redirectUrl,
    deliver: async (content, { isForged = false, ageSeconds = 0 } = {}) => {
      const body = JSON.stringify(content);
      const secret = isForged ? 'another' : webhookSecret;
      return outcomeOf(await all.forward(signatureOf(body, secret, ageSeconds), Buffer.from(body)));
    },
    stop: () => all.stop(),
  };
}

const outcomeOf = (response: ResponseOf<'payment-notice'>): [number, string] => [
  statusOf(response),
  response.ok ? String(response.value['outcome']) : response.code,
];

const apiKey = 'the API key of the shop';

// Imported by a variable name, so that the compiler does not include the other app in this project.
const load = (file: string): Promise<any> => import(file);

/** The order service with Alipay and WeChat Pay, as the sandbox provider fakes them. The test takes the gateway's place. */
export class WalletWorld extends LocalServer implements RaceWorld {
  order!: OrderHarness;
  sandbox!: AppProcess;
  provider!: WalletProvider;
  /** Whether the gateway forwards webhooks. */
  forwards = false;
  /** The bodies of all webhooks that have reached the gateway. */
  readonly received: string[] = [];
  readonly keys = newFakeKeys();
  /** The settings of the order service. */
  env!: Record<string, string>;
  private sandboxUrl = '';
  private readonly refunds: { paymentId: string; id: string; amount: number; sum: number }[] = [];
  private folder = '';
  private deliveries: any;

  constructor(private readonly name: 'alipay' | 'wechat-pay') {
    super();
  }

  static async start(name: 'alipay' | 'wechat-pay'): Promise<WalletWorld> {
    const world = new WalletWorld(name);
    await world.begin();
    return world;
  }

  override async stop(): Promise<void> {
    await this.order.stop();
    await this.sandbox.stop();
    await super.stop();
    await rm(this.folder, { recursive: true, force: true });
  }

  async open(payment: PaymentOrder): Promise<string> {
    const way = await this.provider.wayFor(payment, { device: 'computer', ip: '203.0.113.7', code: null });
    if (way?.kind === 'code') return way.text;
    if (way?.kind !== 'address') throw new Error(`the payment ${payment.paymentId} cannot be paid`);
    // Following the redirects scans the code, so Alipay makes the trade.
    const response = await fetch(way.url);
    await response.arrayBuffer();
    return response.ok ? response.url : `refused with ${response.status}`;
  }

  async deliver(content: object, { isForged = false, ageSeconds = 0 } = {}): Promise<[number, string]> {
    const webhook = this.name === 'alipay' ? inAlipaysWords(content as ProviderWebhook) : (content as ProviderWebhook);
    const refund = this.refunds.findLast(
      ({ paymentId, sum }) =>
        webhook.type.includes('refunded') &&
        paymentId === (content as ProviderWebhook).paymentId &&
        sum === webhook.amount.amount,
    );
    const stored = { ...webhook, ...(refund ? { refund: { ...refund, total: price } } : {}) };
    const url = `http://gateway/${this.name}`;
    // Alipay's signatures have no age, so a forged one takes the place of an old one.
    const isOld = this.name === 'alipay' && ageSeconds !== 0;
    const sent = this.deliveries.of(
      url,
      JSON.stringify(stored),
      '',
      Date.now() - ageSeconds * 1_000,
      isForged || isOld,
    );
    const response = await this.request(this.name, sent.headers, sent.body);
    if (!response.ok) return outcomeOf(response);
    const outcome = String(response.value['outcome']);
    const isTaken = !/^[A-Z_]+$/.test(outcome);
    const { status, body } = response.value['reply'] as { status: number; body: string };
    if (this.deliveries.isTaken(url, status, body) !== isTaken) throw new Error(`${outcome} was answered with ${body}`);
    return isTaken ? [200, outcome] : outcomeOf({ ok: false, code: outcome } as ResponseOf<'payment-notice'>);
  }

  /** Calls the sandbox's own API, to read its book, to set faults, or to act as the merchant in a dashboard. */
  async control(method: string, where: string, body?: object): Promise<any> {
    const headers = { authorization: `Bearer ${apiKey}`, ...(body && { 'content-type': 'application/json' }) };
    const response = await fetch(`${this.sandboxUrl}${where}`, {
      method,
      headers,
      body: body ? JSON.stringify(body) : null,
    });
    const content = await response.text();
    if (!response.ok) throw new Error(`${method} ${where} was answered with ${response.status} ${content}`);
    return content === '' ? null : JSON.parse(content);
  }

  /** Receives a webhook, as the gateway would. */
  protected async serve({ url, headers }: IncomingMessage, content: Buffer, response: ServerResponse): Promise<void> {
    const body = content.toString();
    this.received.push(body);
    const result = this.forwards
      ? await this.request(url!.split('/').at(-1)!, headers as Record<string, string>, body).catch(
          () => 'failed' as const,
        )
      : null;
    if (result === 'failed') return void response.writeHead(503).end();
    const reply = result?.ok ? (result.value['reply'] as { status: number; body: string }) : null;
    response.writeHead(reply?.status ?? 200).end(reply?.body ?? 'success');
  }

  private request(
    provider: string,
    headers: Record<string, string>,
    body: string,
  ): Promise<ResponseOf<'payment-notice'>> {
    const request = { provider, headers, body: Buffer.from(body).toString('base64') };
    return this.order.service.client.request('payment-notice', request);
  }

  private async begin(): Promise<void> {
    this.folder = await mkdtemp(path.join(tmpdir(), 'wallet-book-'));
    await this.listen();
    const port = await freePort();
    const publicUrl = this.origin;
    this.sandboxUrl = `http://127.0.0.1:${port}`;
    this.env = walletSettingsFor(this.keys, { sandboxUrl: this.sandboxUrl, publicUrl });
    const { alipay, wechatPay } = providerSettings(z.object(providerConfig).parse(this.env));
    this.sandbox = await AppProcess.start('sandbox-payment', {
      PORT: String(port),
      BOOK_FILE: path.join(this.folder, 'book.db'),
      SANDBOX_API_KEY: apiKey,
      SANDBOX_WEBHOOK_SECRET: webhookSecret,
      SANDBOX_WALLETS: walletsOfSandbox(this.keys),
    });
    this.order = await OrderHarness.start(undefined, undefined, (database) => {
      const trades = new WalletTradeStore(database);
      const both = [new AlipayProvider(alipay!, trades), new WechatPayProvider(wechatPay!, trades)];
      this.provider = both.find(({ name }) => name === this.name)!;
      return both;
    });
    const sandbox = '../../../sandbox-payment/src';
    const { Deliveries } = await load(`${sandbox}/callback/deliveries.ts`);
    const { Wallets } = await load(`${sandbox}/wallets/wallets.ts`);
    const { AlipayWebhooks } = await load(`${sandbox}/wallets/alipay/alipay-webhooks.ts`);
    const { AlipaySigner } = await load(`${sandbox}/wallets/alipay/alipay-signer.ts`);
    await (await load(`${sandbox}/wallets/wechat-pay-sdk.ts`)).loadWechatSdk();
    const wallets = new Wallets(JSON.parse(walletsOfSandbox(this.keys)));
    const signer = new AlipaySigner(wallets);
    await signer.onModuleInit();
    this.deliveries = new Deliveries(
      wallets,
      new AlipayWebhooks(wallets, signer, { dataOf: () => ({ subject: '台灯' }) }),
    );
    this.rememberRefunds();
  }

  /** Webhooks name a refund by its id there, which the tests of the race do not know. */
  private rememberRefunds(): void {
    const refund = this.provider.refund.bind(this.provider);
    const idOf = this.name === 'alipay' ? toAlipayId : refundNoOf;
    this.provider.refund = async (paymentId: string, refundId: string, amount?: Money) => {
      const earlier = this.refunds
        .filter((one) => one.paymentId === paymentId)
        .reduce((sum, one) => sum + one.amount, 0);
      const made = amount?.amount ?? price - earlier;
      this.refunds.push({ paymentId, id: idOf(refundId), amount: made, sum: earlier + made });
      for (let tries = 0; ; tries++)
        try {
          return await refund(paymentId, refundId, amount);
        } catch (error) {
          // WeChat Pay makes refunds some moments later.
          if (tries === 50 || !/still returning/.test(String(error))) throw error;
          await new Promise((resolve) => {
            setTimeout(resolve, 50);
          });
        }
    };
  }
}

/** Alipay has neither currencies nor declined payments, and other ids. */
function inAlipaysWords(webhook: ProviderWebhook): ProviderWebhook {
  const { type, paymentId, amount } = webhook;
  const isForeign = amount.currency !== 'CNY';
  return {
    ...webhook,
    paymentId: toAlipayId(paymentId),
    type: type === 'payment.declined' || type === 'payment.authorised' ? 'payment.expired' : type,
    amount: isForeign ? { amount: amount.amount + 1, currency: 'CNY' } : amount,
  };
}
