import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { Client, Pool } from 'pg';

import { MailServer } from '../../../apps/notification/src/support/mail-server.js';
import { Platform } from '../../../tools/local-platform/src/supervisor/platform.js';
import { quickDraws } from '../../../tools/local-platform/src/supervisor/services.js';
import { Api } from '../../support/api.js';
import { StripeAccount } from '../../support/payments/stripe-account.js';
import { startPlatform } from '../../support/platform.js';
import {
  platformData,
  readRecording,
  usesWallets,
  writeRecording,
  type Recording,
  type RedisKey,
  type UnderWay,
} from '../released-data.js';
import { announcedSaleSeed, consumerSeeds, hoardingSeed, raffleSeeds } from './consumer-seeds.js';
import { missingPublicStates, missingStates } from './coverage.js';
import { dumpPostgres, dumpRedis, dumpSandbox } from './dump.js';
import { deadlineSeed, renamedItemSeed } from './deadline-seeds.js';
import { archiveSeeds, closedMailbox, mailSeed } from './ended-seeds.js';
import { carriedExclusionSeed, exclusionSeed, householdSeed } from './exclusion-seeds.js';
import { Listener } from './listener.js';
import { sessionSeed, shopProfileSeed, waveSeed } from './offer-seeds.js';
import { codeSeeds, latePaymentSeeds, orderSeeds, release } from './order-seeds.js';
import { orderFileSeed, partnerSeeds, shopMoneySeeds, walletSeeds, webhookSeed } from './outside-seeds.js';
import { channelSeed, shopOrderSeed } from './own-shop-seeds.js';
import {
  chargebackSeed,
  disputeSeed,
  exportSeed,
  goneGoodsSeeds,
  parcelSeeds,
  partialRefundSeeds,
  pickupSeeds,
  pinSeeds,
} from './paid-seeds.js';
import { questions, untilSettled } from './questions.js';
import { allocatingQueueSeed, endedQueueSeed, loginQueueSeed, openQueueSeed, undrawnQueueSeed } from './queue-seeds.js';
import { audienceSeed, saleSeeds, stockSeed } from './sale-seeds.js';
import { extrasSeed, firstComeSeed, handedOverSeed, lastingWaitlistSeed } from './sale-type-seeds.js';
import { never, Scene } from './scene.js';
import { deadLetterRunSeed, outsideSeeds, settingSeeds, settlementSeeds } from './staff-seeds.js';
import { interrupt, stopTimeSql, waitForProvider } from './under-way.js';
import {
  editedQueueSeed,
  freeWinSeed,
  optInFeedSeed,
  parkedWinSeed,
  waitlistMailSeed,
  winnersSeed,
} from './winner-seeds.js';

const note = (line: string): void => console.log(line);
const folder = process.argv.slice(2).find((word) => !word.startsWith('--'));
if (folder === undefined) throw new Error('name the folder for the recording, such as test/released/COMMIT');
const dir = path.resolve(folder);

/** The secrets that belong to the data. Passwords of servers are not included, because each start creates new ones. */
function secretsOf(stateDir: string): Record<string, string> {
  const all = JSON.parse(readFileSync(path.join(stateDir, 'secrets.json'), 'utf8')) as Record<string, string>;
  return Object.fromEntries(Object.entries(all).filter(([name]) => !['redis', 'rabbitmq', 'postgres'].includes(name)));
}

type Seed = (scene: Scene) => Promise<unknown>;

/** The seeds of an inner list run side by side, so they must not use `holdNew` or make the provider misbehave. */
const seeds: (Seed | Seed[])[] = [
  saleSeeds,
  settlementSeeds,
  [openQueueSeed, endedQueueSeed, editedQueueSeed, freeWinSeed, webhookSeed, waveSeed],
  [deadlineSeed, lastingWaitlistSeed, handedOverSeed, firstComeSeed, extrasSeed, renamedItemSeed],
  [carriedExclusionSeed, chargebackSeed, shopOrderSeed, channelSeed],
  undrawnQueueSeed,
  allocatingQueueSeed,
  parcelSeeds,
  goneGoodsSeeds,
  partialRefundSeeds,
  [pickupSeeds, pinSeeds, exportSeed, shopMoneySeeds, walletSeeds, disputeSeed],
  partnerSeeds,
  orderFileSeed,
  sessionSeed,
  shopProfileSeed,
  consumerSeeds,
  hoardingSeed,
  announcedSaleSeed,
  [raffleSeeds, exclusionSeed, householdSeed, winnersSeed, optInFeedSeed, archiveSeeds],
  deadLetterRunSeed,
  audienceSeed,
  stockSeed,
  orderSeeds,
  mailSeed,
  latePaymentSeeds,
  codeSeeds,
  [settingSeeds, parkedWinSeed],
  outsideSeeds,
  loginQueueSeed,
  waitlistMailSeed,
  waitForProvider,
];

/** Continues after a failure, so that all problems are reported. */
async function play(seed: Seed, scene: Scene): Promise<void> {
  const startedAt = Date.now();
  const failure = await seed(scene).then(
    () => '',
    (error: Error) => ` FAILED ${error.stack}`,
  );
  note(`${seed.name}: ${((Date.now() - startedAt) / 1000).toFixed(1)} s${failure}`);
  if (failure) process.exitCode = 1;
  if (failure) await release(scene);
}

/** Plays every seed on a new platform, stops it during the last, and records its data. */
async function recordData(stateDir: string): Promise<void> {
  const mail = await MailServer.start();
  mail.answers.set(closedMailbox, { code: 550, text: 'no such mailbox' });
  const stripe = new StripeAccount();
  const servers = new Platform({
    stateDir,
    logDir: path.join(stateDir, 'logs'),
    mode: 'test',
    wallets: true,
    note,
    overrides: changedSettings(mail.url, await stripe.start()),
  });
  await servers.start();
  const { run } = servers;
  stripe.sendEventsTo(run.gatewayUrl);
  const secrets = secretsOf(stateDir);
  // The seeds take turns on one connection, which also holds the last one's transaction.
  const sql = new Pool({ connectionString: run.postgres.url, max: 1, idleTimeoutMillis: 0 });
  const key = secrets['sandboxApiKey'] ?? '';
  const listener = await Listener.start();
  const scene = new Scene(new Api(run), sql, listener, mail, stripe, key, run.sandboxPayment.url);
  try {
    for (const group of seeds) await Promise.all([group].flat().map((seed) => play(seed, scene)));
    let redis: RedisKey[] = [];
    const underWay: UnderWay = await interrupt(scene, async () => {
      redis = await dumpRedis(run.redis.url);
      for (const { pid } of [...run.services, run.sandboxPayment]) process.kill(pid, 'SIGSTOP');
    });
    await sql.query(stopTimeSql);
    const missing = await missingStates(sql);
    if (missing.length > 0) note(`no row for:\n  ${missing.join('\n  ')}`);
    const novel = dumpSandbox(path.join(stateDir, 'sandbox', 'book.sqlite'), never);
    const addresses = { gateway: run.gatewayUrl, sandbox: run.sandboxPayment.url };
    const postgres = await dumpPostgres(run.postgres.url);
    const { names, exports } = scene;
    writeRecording(dir, { secrets, postgres, redis, sandbox: novel, underWay, names, exports }, addresses);
    if (missing.length > 0) process.exitCode = 1;
  } finally {
    await sql.end();
    servers.killNow();
    listener.stop();
    await Promise.all([mail.stop(), stripe.stop()]);
  }
}

/** Large sales get two lanes, failing messages become dead letters quickly, and buyers get mails. */
const changedSettings = (mailUrl: string, stripe: Record<string, string>) => async () => {
  const all = { RETRY_DELAYS_MS: '50,50' };
  return {
    gateway: { ...all, JWT_MAIL_CLAIM: 'email' },
    promotion: { ...all, SALE_LANES: '2' },
    seckill: all,
    order: { ...all, ...quickDraws, ...stripe },
    fulfilment: all,
    notification: {
      ...all,
      SMTP_URL: mailUrl,
      MAIL_FROM: 'sales@shop.example',
      BUYER_MAIL: '{mail}',
      MAILS_PER_SECOND: '1000',
    },
  };
};

/** Starts the same version on the recorded data, and records its responses and its OpenAPI document. */
async function recordResponses(): Promise<void> {
  const recording = readRecording(dir, ['secrets', 'postgres', 'redis', 'sandbox', 'underWay', 'names']);
  const platform = await startPlatform({
    data: platformData(recording),
    wallets: usesWallets(recording),
    privateServers: ['postgres', 'rabbitmq'],
  });
  const sql = new Client({ connectionString: platform.run.postgres.url });
  await sql.connect();
  try {
    const responses = await untilSettled(new Api(platform.run), await questions(sql, recording));
    const missing = missingPublicStates(responses.map(({ body }) => body));
    if (missing.length > 0) throw new Error(`no answer has ${missing.join(', ')}`);
    const addresses = { gateway: platform.run.gatewayUrl, sandbox: platform.run.sandboxPayment.url };
    const openapi = (await (await fetch(`${addresses.gateway}/openapi.json`)).json()) as Recording['openapi'];
    writeRecording(dir, { answers: responses, openapi }, addresses);
    note(`${responses.length} answers`);
  } finally {
    await sql.end();
    await platform.stop();
  }
}

const stateDir = mkdtempSync(path.join(tmpdir(), 'floodgate-record-'));
try {
  if (!process.argv.includes('--answers')) await recordData(stateDir);
  await recordResponses();
} finally {
  rmSync(stateDir, { recursive: true, force: true });
}
