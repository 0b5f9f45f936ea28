import type { Prospects, RequestOf, ResponseOf, SaleDocument } from '@floodgate/contracts';
import { Answers, Database, InfrastructureError, Jobs } from '@floodgate/platform';
import { eventually, neverStopping, startService, type RunningService } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, expect, it } from '@jest/globals';
import { Controller, Module } from '@nestjs/common';
import PostalMime from 'postal-mime';
import { AppModule } from '../../app.module.js';
import { BulkJob } from '../../bulk/bulk.job.js';
import { SaleStore } from '../../sale/sale.store.js';
import { SaleMailStore } from '../../staff-mails/sale-mail.store.js';
import { Settings } from '../../settings.js';
import { headingOf, MailServer } from '../../support/mail-server.js';
import { NotifyQueueConsumer } from '../notify-queue.consumer.js';

const saleId = 'Queue1';
const accountOf = (name: string): string => `${name}@buyers.example`;
const nameOf = (account: string): string => account.split('@')[0]!;
const chances = new Map<string, Prospects['chance'] | 'won' | 'unavailable'>();

@Controller()
class OrderService {
  @Answers('get-prospects')
  prospects({ accountId }: RequestOf<'get-prospects'>): ResponseOf<'get-prospects'> {
    const chance = chances.get(nameOf(accountId)) ?? 'low';
    if (chance === 'unavailable') throw new InfrastructureError('the database is down');
    if (chance === 'won') return { prospects: null };
    const item = { itemId: '42', quantity: 1 };
    const missing = [
      { ...item, ahead: 1_200, free: 0, unpaid: 3, inWaves: 5, nextWaveAtMs: Date.UTC(2030, 4, 15, 12) },
    ];
    return { prospects: { chance, items: [item], missing, enteredAtMs: 1_000, availableItemIds: ['41', '43', 'M'] } };
  }
}

@Module({ controllers: [OrderService] })
class WithOrderService {}

let server: MailServer;
let service: RunningService;
beforeAll(async () => {
  server = await MailServer.start();
  const mail = { SMTP_URL: server.url, SMTP_CONNECTIONS: 5, MAIL_FROM: { name: '', address: 'shop@shop.example' } };
  const bulk = { BUYER_MAIL: '{accountId}', PUBLIC_URL: 'https://shop.example/', REMINDERS_PER_SECOND: 10_000 };
  service = await startService((urls) => ({
    module: WithOrderService,
    imports: [AppModule.with({ ...urls, ...mail, ...bulk })],
  }));
  await service.get(Jobs).stop('bulk-mails');
  const items = Object.entries({ Court: ['41', '42', '43', '44'], Socks: ['M'] }).flatMap(([product, sizes]) =>
    sizes.map((itemId) => ({ itemId, product, title: `${product} (${itemId})`, quota: 9 })),
  );
  const sale = {
    saleId,
    version: 1,
    state: 'ARMED',
    title: 'Drop',
    opensAtMs: Date.now(),
    closesAtMs: Date.now() + 3_600_000,
    items,
  };
  await service.get(SaleStore).note(sale as unknown as SaleDocument);
});
afterEach(async () => {
  await query('TRUNCATE waitlist_mail, queue_mail, list_pace');
  service.get(Settings).reminders!.perSecond = 10_000;
  chances.clear();
});
afterAll(async () => {
  await service.stop();
  await server.stop();
});

const query = <T>(sql: string): Promise<T[]> => service.get(Database).query<T>(sql);
const waitlist = (...names: string[]): Promise<void> =>
  service.get(NotifyQueueConsumer).notifyWaitlist([{ body: { saleId, accountIds: names.map(accountOf) } } as never]);

/** Makes the waitlist's emails due and sends them. Returns the recipient and heading of each. */
async function sent(): Promise<string[]> {
  server.mails.length = 0;
  await query("UPDATE waitlist_mail SET claimed_until = now() - interval '1 second'");
  await service.get(BulkJob).run(neverStopping);
  return server.mails.map(({ to, text }) => `${nameOf(to[0]!)}: ${headingOf(text)}`).toSorted();
}

const missed = 'ann: Sorry, your choice sold out';

it('tells a buyer their chances and the other sizes, once, and shows that to support', async () => {
  await service.publisher.publish('queue.waitlisted', { saleId, accountIds: [accountOf('ann'), 'no-address'] });
  await eventually(async () => expect(await sent()).toEqual([missed]));
  const { text } = await PostalMime.parse(server.mails[0]!.text);
  expect(text).toMatch(/Court \(42\) sold out.* 1,200 people .* 3 units .* May.*\s+Your chances are low/);
  expect(text).toContain('Still available: Court (41), Court (43).');
  expect(text).toContain(`https://shop.example/sale/${saleId}?floodgate-entry=${saleId}`);
  expect(await waitlist('ann').then(sent)).toEqual([]);
  expect(await service.get(SaleMailStore).ofAccount(accountOf('ann'))).toMatchObject([
    { kind: 'queue-waitlisted', state: 'sent' },
  ]);
});

it('skips a buyer who has won meanwhile, but tells them about a later entry', async () => {
  chances.set('ann', 'won');
  expect(await waitlist('ann').then(sent)).toEqual([]);
  chances.set('ann', 'some');
  expect(await sent()).toEqual([]);
  expect(await waitlist('ann').then(sent)).toEqual(['ann: You’re on the waitlist']);
});

it('retries while the chances cannot be read', async () => {
  chances.set('ann', 'unavailable');
  expect(await waitlist('ann').then(sent)).toEqual([]);
  chances.clear();
  expect(await sent()).toEqual([missed]);
});

const buyers = ['changed', 'hopeful', 'low', 'restock', 'unsent', 'untold'];
const enteredAtMs = buyers.map((name) => (name === 'changed' ? 1_001 : 1_000));
it.each([
  { kind: 'queue-ended', enteredAtMs, expected: ['changed', 'hopeful', 'unsent', 'untold'] },
  { kind: 'queue-cancelled', enteredAtMs: undefined, expected: ['hopeful', 'unsent', 'untold'] },
  { kind: 'queue-price-changed', enteredAtMs: undefined, expected: buyers },
])('$kind then goes to $expected', async ({ expected, ...message }) => {
  chances.set('hopeful', 'some').set('restock', 'restock');
  await waitlist('changed', 'hopeful', 'low', 'restock').then(sent);
  await waitlist('unsent');
  const body = { ...message, saleId, saleVersion: 1, accountIds: buyers.map(accountOf) };
  await service.get(NotifyQueueConsumer).notify([{ body } as never]);
  const rows = await query<{ id: string }>('DELETE FROM queue_mail RETURNING account_id AS id');
  expect(rows.map(({ id }) => nameOf(id)).toSorted()).toEqual(expected);
  expect(await sent()).toHaveLength(message.kind === 'queue-price-changed' ? 1 : 0);
});

it('waits half a minute, then keeps the bulk pace across pages', async () => {
  await waitlist('a', 'b');
  await waitlist('c');
  const rows = await query<{ seconds: number }>(
    'SELECT 30 * round(extract(epoch FROM claimed_until - now()) / 30)::int AS seconds FROM waitlist_mail ORDER BY account_id',
  );
  expect(rows.map(({ seconds }) => seconds)).toEqual([30, 30, 30]);
  service.get(Settings).reminders!.perSecond = 1 / 3_600;
  expect(await sent()).toHaveLength(1);
});
