// The one-time setup that a merchant would do in Floodgate's console. It uses the development login.
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createServerClient, unwrap, type Schemas, type ServerClient } from '@floodgate/client/server';
import { sizes, skuOf } from './seed.js';

type Setup = Record<'apiKey' | 'webhookSecret' | 'cookieSecret' | 'saleId', string>;
type Connection = Setup & Record<'gatewayUrl' | 'loginSecret', string> & { mailboxUrl?: string };

/** Floodgate must run with SHOP_LOGIN_MERCHANTS set to this ID, or it refuses the shop's tokens. */
const merchantId = 'vendure-shop';
const setupFile = '.data/setup.json';
const readJson = (file: string) => JSON.parse(readFileSync(file, 'utf8'));

/** Reuses the saved setup, unless Floodgate has started over and no longer knows its key. */
export async function connect(port: number): Promise<Connection> {
  const run = readJson(path.join(process.env.FLOODGATE_DATA ?? '../../.floodgate', 'run.json'));
  let setup: Setup | undefined = existsSync(setupFile) ? readJson(setupFile) : undefined;
  const me = await fetch(`${run.gatewayUrl}/v1/me`, { headers: { authorization: `Bearer ${setup?.apiKey}` } });
  if (!setup || me.status === 401) {
    setup = await setUp(run.gatewayUrl, port);
    mkdirSync('.data', { recursive: true, mode: 0o700 });
    writeFileSync(setupFile, JSON.stringify(setup));
  }
  return { ...setup, gatewayUrl: run.gatewayUrl, loginSecret: run.shopLoginSecret, mailboxUrl: run.mailbox?.url };
}

async function setUp(gatewayUrl: string, port: number): Promise<Setup> {
  const merchant = await logIn(gatewayUrl, merchantId, 'merchant');
  const approver = await logIn(gatewayUrl, 'approver', 'approver');

  const checkoutUrl = `http://localhost:${port}/checkout?order={orderId}`;
  unwrap(await merchant.call('saveShop', { body: { name: 'Corner Shop', checkoutUrl } }));
  const key = unwrap(
    await merchant.call('createApiKey', { body: { name: 'Vendure', rights: ['report-money', 'ship'] } }),
  );
  const named = { path: { name: 'vendure' } };
  const url = `http://127.0.0.1:${port}/floodgate/events`;
  const types: Schemas['WebhookInput']['types'] = ['order.ended-unpaid', 'order.released', 'refund.wanted'];
  const webhook = unwrap(await merchant.call('saveWebhook', { ...named, body: { url, types } }));
  // A webhook that already existed doesn't show its secret again.
  const secret = webhook.secret ?? unwrap(await merchant.call('changeWebhookSecret', named)).secret;

  const body: Schemas['SaleInput'] = {
    payment: 'shop',
    title: 'Court Classic drop',
    merchantId,
    mode: 'race',
    opensAt: new Date().toISOString(),
    closesAt: new Date(Date.now() + 7 * 86_400_000).toISOString(),
    paymentWindowSeconds: 600,
    limits: { perAccount: 1 },
    challenge: 'none',
    items: sizes.map((size) => ({
      skuId: skuOf(size),
      title: `Court Classic ${size}`,
      kind: 'goods',
      price: { amount: 12_000, currency: 'EUR' },
      quota: 1,
    })),
  };
  const { id } = unwrap(await merchant.call('createSale', { body }));
  unwrap(await merchant.call('submitSale', { path: { id } }));
  unwrap(await approver.call('approveSale', { path: { id } }));
  return { apiKey: key.secret, webhookSecret: secret, cookieSecret: randomUUID(), saleId: id };
}

async function logIn(url: string, accountId: string, role: string): Promise<ServerClient> {
  const response = await fetch(`${url}/v1/dev/login`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ accountId, roles: [role] }),
  });
  return createServerClient({ url, key: (await response.json()).token });
}
