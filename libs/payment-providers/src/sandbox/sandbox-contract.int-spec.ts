import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { newFakeKeys, walletSettingsFor, walletsOfSandbox } from '@floodgate/platform';
import { AppProcess, CallbackReceiver, freePort } from '@floodgate/platform/testing';
import { afterAll, beforeAll, beforeEach } from '@jest/globals';
import { z } from 'zod';
import { AlipayProvider } from '../alipay/alipay-provider.js';
import type { PaymentOrder, ProviderPayment } from '../payment-provider.js';
import { providerConfig, providerSettings, type ProviderSettings } from '../providers.config.js';
import { MemoryWalletTrades } from '../support/memory-wallet-trades.js';
import { describeProviderContract, type ContractFake, type ContractSubject } from '../support/provider-contract.js';
import type { WalletProvider } from '../wallet/wallet-provider.js';
import { WechatPayProvider } from '../wechat-pay/wechat-pay-provider.js';
import { SandboxProvider } from './sandbox-provider.js';

// The sandbox app also fakes Alipay and WeChat Pay, so three adapters share one process.
const secrets = { SANDBOX_API_KEY: 'the API key of the shop', SANDBOX_WEBHOOK_SECRET: 'secret-of-the-webhooks' };
let gateway: CallbackReceiver;
let sandbox: AppProcess;
let sandboxUrl: string;
let folder: string;
let settings: ProviderSettings;

beforeAll(async () => {
  const keys = newFakeKeys();
  const port = await freePort();
  sandboxUrl = `http://127.0.0.1:${port}`;
  folder = await mkdtemp(path.join(tmpdir(), 'contract-book-'));
  gateway = new CallbackReceiver();
  gateway.text = 'success'; // Alipay redelivers a webhook after any other response.
  const callbackUrl = await gateway.start();
  const wallets = walletSettingsFor(keys, { sandboxUrl, publicUrl: new URL(callbackUrl).origin });
  const env = { ...secrets, ...wallets, SANDBOX_URL: sandboxUrl, CALLBACK_URL: callbackUrl };
  settings = providerSettings(z.object(providerConfig).parse(env));
  sandbox = await AppProcess.start('sandbox-payment', {
    ...secrets,
    PORT: String(port),
    BOOK_FILE: path.join(folder, 'book.db'),
    SANDBOX_WALLETS: walletsOfSandbox(keys),
  });
});
beforeEach(() => {
  gateway.received.length = 0;
});
afterAll(async () => {
  await sandbox?.stop();
  await gateway.stop();
  await rm(folder, { recursive: true, force: true });
});

describeProviderContract('the sandbox', async () => ({ provider: new SandboxProvider(settings.sandbox!), fake }));
describeProviderContract('alipay', () => wallet((trades) => new AlipayProvider(settings.alipay!, trades)));
describeProviderContract('wechat-pay', () => wallet((trades) => new WechatPayProvider(settings.wechatPay!, trades)));

const fake: ContractFake = {
  currency: 'GBP',
  async pay(checkoutUrl) {
    // A wallet's buyer stays on the payment page if the payment has ended.
    if (checkoutUrl.startsWith(sandboxUrl)) await call('POST', checkoutUrl, { outcome: 'capture' });
  },
  async recordsOf({ orderId }) {
    const book = await call('GET', `/v1/book?wallets=true&orderPrefix=${orderId}`);
    return (book as { items: ProviderPayment[] }).items.map(({ state, amount, returned = 0 }) => ({
      captured: state === 'captured' || state === 'refunded' ? amount.amount : 0,
      refunded: returned,
    }));
  },
  webhooks: () => gateway.received.map(({ headers, body }) => ({ headers: headers as Record<string, string>, body })),
  async setFault(fault) {
    await call(
      'PUT',
      '/v1/misbehaviour',
      { none: {}, down: { down: 'refuses' }, 'lost-responses': { loseReply: 1 } }[fault],
    );
  },
};

async function wallet(create: (trades: MemoryWalletTrades) => WalletProvider): Promise<ContractSubject> {
  const trades = new MemoryWalletTrades();
  const provider = create(trades);
  const choose = async (payment: PaymentOrder): Promise<string> => {
    const way = await provider.wayFor(payment, { device: 'computer', ip: '203.0.113.7', code: null });
    if (way?.kind === 'code') return way.text;
    if (way?.kind !== 'address') return provider.knownAddress(payment.paymentId);
    // Following the redirects scans the code, which is when Alipay creates the trade. The page may be hit by a fault.
    const page = await fetch(way.url).catch(() => null);
    await page?.arrayBuffer();
    return page?.url ?? way.url;
  };
  return { provider, fake: { ...fake, currency: 'CNY', save: (payment) => trades.save(payment), choose } };
}

async function call(method: string, url: string, body?: object): Promise<unknown> {
  const response = await fetch(new URL(url, sandboxUrl), {
    method,
    headers: { authorization: `Bearer ${secrets.SANDBOX_API_KEY}`, 'content-type': 'application/json' },
    body: body ? JSON.stringify(body) : null,
  });
  // A checkout answers 409 if it can no longer be paid.
  if (!response.ok && response.status !== 409) throw new Error(`${method} ${url}: ${await response.text()}`);
  return response.json();
}
