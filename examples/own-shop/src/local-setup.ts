// The one-time setup that a merchant would do in Floodgate's console. It uses the development login of `npm run up`.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseEnv } from 'node:util';
import { createServerClient, unwrap, type Schemas, type ServerClient } from '@floodgate/client/server';
import { localDay, sessionsOn } from './daily-sessions.js';

const settingsFile = '.data/settings.env';
const jobFile = '.data/nightly.env';
const runFile = path.join(process.env.FLOODGATE_DATA ?? '../../.floodgate', 'run.json');
if (!existsSync(runFile)) {
  console.error("Floodgate isn't running. Start it with `npm run up` in the repository's root.");
  process.exit(1);
}
const url: string = JSON.parse(readFileSync(runFile, 'utf8')).gatewayUrl;
const merchant = await logIn('own-shop', 'merchant');

const saved = read(settingsFile);
const isSetUp = saved.CHANNEL_ID && (await merchant.call('getAdminSale', { path: { id: saved.SALE_ID! } })).ok;
const settings = isSetUp ? saved : { ...(await setUpSale()), CHANNEL_ID: await setUpChannel() };
// The job has a key of its own, so that the shop's server can't change prices.
write(jobFile, isSetUp ? read(jobFile) : { FLOODGATE_KEY: await createKey('Nightly job', 'publish-sales') });
write(settingsFile, { ...settings, WEBHOOK_SECRET: await saveWebhook() });

function read(file: string): NodeJS.Dict<string> {
  return existsSync(file) ? parseEnv(readFileSync(file, 'utf8')) : {};
}

function write(file: string, values: object): void {
  const lines = Object.entries({ ...values, FLOODGATE_URL: url }).map(([name, value]) => `${name}=${value}\n`);
  mkdirSync('.data', { recursive: true, mode: 0o700 });
  writeFileSync(file, lines.join(''));
}

/** Names are unique, and the keys of an earlier setup may still exist. @returns its secret */
async function createKey(purpose: string, right: Schemas['KeyRight']): Promise<string> {
  const body = { name: `${purpose}, ${new Date().toISOString()}`, rights: [right] };
  return unwrap(await merchant.call('createApiKey', { body })).secret;
}

/** Has an operator allow self-publishing, and publishes the rest of today. @returns the channel's ID */
async function setUpChannel(): Promise<string | null> {
  const operator = await logIn('operator', 'operator');
  unwrap(await operator.call('allowSelfPublishing', { path: { merchantId: 'own-shop' } }));
  return unwrap(await merchant.call('applySales', { body: sessionsOn(localDay(0)) })).sales[0].activityId;
}

async function setUpSale(): Promise<object> {
  const { id } = unwrap(
    await merchant.call('createSale', {
      body: {
        title: 'Kitchen hour',
        firstCome: true,
        payment: 'shop',
        opensAt: new Date().toISOString(),
        closesAt: new Date(Date.now() + 7 * 86_400_000).toISOString(),
        paymentWindowSeconds: 120,
        limits: { perAccount: 3 },
        items: [
          { skuId: 'mug', title: 'Enamel mug', kind: 'goods', price: { amount: 900, currency: 'EUR' }, quota: 5 },
          {
            skuId: 'kettle',
            title: 'Copper kettle',
            kind: 'goods',
            price: { amount: 4900, currency: 'EUR' },
            quota: 1,
          },
        ],
      },
    }),
  );
  const sale = { path: { id } };
  unwrap(await merchant.call('submitSale', sale));
  unwrap(await (await logIn('approver', 'approver')).call('approveSale', sale));
  for (let tries = 0; unwrap(await merchant.call('getAdminSale', sale)).state !== 'OPEN'; tries++) {
    if (tries === 120) throw new Error(`The sale hasn't opened. See why at ${url}/console/`);
    await delay(500);
  }
  return {
    FLOODGATE_KEY: await createKey('Own shop', 'place-orders'),
    SALE_ID: id,
    DATABASE_FILE: `.data/${id}.sqlite`,
  };
}

/** Runs at every start, because the port may have changed. @returns its secret */
async function saveWebhook(): Promise<string | undefined> {
  const webhook = { path: { name: 'own-shop' } };
  const url = `http://127.0.0.1:${process.env.PORT ?? 3000}/webhooks`;
  const body: Schemas['WebhookInput'] = { url, types: ['order.ended-unpaid', 'refund.wanted'] };
  const { secret } = unwrap(await merchant.call('saveWebhook', { ...webhook, body }));
  // Only a new webhook shows its secret.
  return (
    secret ?? (isSetUp ? saved.WEBHOOK_SECRET : unwrap(await merchant.call('changeWebhookSecret', webhook)).secret)
  );
}

async function logIn(accountId: string, role: string): Promise<ServerClient> {
  const response = await fetch(`${url}/v1/dev/login`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ accountId, roles: [role] }),
  });
  return createServerClient({ url, key: ((await response.json()) as { token: string }).token });
}
