import { randomBytes } from 'node:crypto';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { accept, type ResponseOf, type RequestOf, type SaleView, type StoredSaleState } from '@floodgate/contracts';
import { Answers, Database, Jobs } from '@floodgate/platform';
import {
  callOf,
  eventually,
  neverStopping,
  rowsRead,
  startService,
  type RunningService,
} from '@floodgate/platform/testing';
import { Controller, Module } from '@nestjs/common';
import { AppModule } from '../app.module.js';
import { BulkJob } from '../bulk/bulk.job.js';
import { MovedSaleJob } from '../moved/moved-sale.job.js';
import { SaleStore } from '../sale/sale.store.js';
import { MailServer } from '../support/mail-server.js';
import { ContactStore } from '../contact/contact.store.js';
import { DeliverJob } from '../notify-buyer/deliver.job.js';
import { ReminderQueue } from './reminder-queue.js';
import { ShopRemindersJob } from './shop-reminders.job.js';

@Controller()
class FakePromotion {
  @Answers('get-sale')
  get(): ResponseOf<'get-sale'> {
    return accept({ title: 'Ten <phones>\r\nBcc: x', merchantId: 'm', items: [] } as unknown as SaleView);
  }

  @Answers('find-shop')
  shop(): ResponseOf<'find-shop'> {
    return { shop: null };
  }

  @Answers('find-in-line')
  find({ accountIds }: RequestOf<'find-in-line'>): ResponseOf<'find-in-line'> {
    return accept({ accountIds: accountIds.filter((accountId) => accountId.startsWith('in-line')) });
  }
}

@Module({ controllers: [FakePromotion] })
class WithPromotion {}

let server: MailServer;
let service: RunningService;
beforeAll(async () => {
  server = await MailServer.start();
  const mail = {
    SMTP_URL: server.url,
    SMTP_CONNECTIONS: 5,
    MAIL_FROM: { name: '', address: 'shop@shop.example' },
    BUYER_MAIL: '{mail}',
  };
  service = await startService((urls) => ({
    module: WithPromotion,
    imports: [AppModule.with({ ...urls, ...mail, PUBLIC_URL: 'https://shop.example/' })],
  }));
  // Another job's query could deadlock with TRUNCATE, or keep `rowsRead` from flushing a connection's earlier counts.
  await service.get(Jobs).stop();
});
afterEach(async () => {
  await query('TRUNCATE reminder, digest_sale, buyer_message, buyer_contact');
  server.mails.length = 0;
  server.answers.clear();
});
afterAll(async () => {
  await service.stop();
  await server.stop();
});

const query = <T>(sql: string, ...values: unknown[]) => service.get(Database).query<T>(sql, values);
const run = () => service.get(BulkJob).run(neverStopping);
const week = 7 * 24 * 60;

/** A sale that opens in so many minutes. It is not armed, so the service knows only its state and its times. */
async function aSale(opensIn: number) {
  const saleId = `Sale${randomBytes(5).toString('hex')}`;
  let version = 0;
  const change = (minutes: number, state: StoredSaleState = 'APPROVED') => {
    const opensAtMs = Date.now() + minutes * 60_000;
    const times = { opensAtMs, closesAtMs: opensAtMs + 3_600_000 };
    return service.get(SaleStore).noteChange({ saleId, version: ++version, state, ...times });
  };
  await change(opensIn);
  const request = (accountId: string, mail: string | null = `${accountId}@buyers.example`) =>
    service.client.request('set-reminder', { saleId, accountId, mail, shopNotifies: false });
  const counts = async () => {
    const response = await service.client.request('count-reminders', { saleId });
    return response.ok && response.value;
  };
  /** Many buyers, without requests. */
  const fill = async (buyers: number) => {
    // In parts, because a statement has a time limit.
    for (let first = 1; first <= buyers; first += 5_000)
      await query(
        `INSERT INTO reminder (sale_id, account_id, token)
         SELECT $1, 'b' || n, $1 || n FROM generate_series($2::int, $3::int) AS n`,
        saleId,
        first,
        Math.min(first + 4_999, buyers),
      );
    await query(
      `INSERT INTO buyer_contact (account_id, mail) SELECT 'b' || n, n || '@buyers.example' FROM generate_series(1, $1) AS n`,
      Math.min(buyers, 500),
    );
  };
  return { saleId, change, request, counts, fill };
}

/** Runs the job. @returns the receiver and the subject's first part of each new mail */
async function sent(): Promise<string[]> {
  const before = server.mails.length;
  await run();
  const mails = server.mails.slice(before);
  return mails.map(({ to, text }) => `${to[0]!.split('@')[0]}: ${/^Subject: ([^:\r]*)/m.exec(text)![1]}`).toSorted();
}

const addOrderMail = (rid: string, dueAt: string, version = 1) =>
  query(
    `INSERT INTO buyer_message (rid, kind, account_id, version, body, state, claimed_until)
     VALUES ($1, 'kind ${version}', 'b1', ${version}, 'Paid.', 'pending', ${dueAt})`,
    rid,
  );

describe('a reminder', () => {
  it('is one for all spellings of a mailbox, and each of them can stop it', async () => {
    const { saleId, request, change, counts } = await aSale(20);
    const requestAs = (accountId: string) => request(accountId, accountId);
    await Promise.all(['ann@gmail.com', 'a.nn+2@gmail.com', 'Ann@googlemail.com', 'bo@gmail.com'].map(requestAs));
    expect(await counts()).toMatchObject({ waiting: 2 });
    await service.client.request(
      'deleteReminder',
      callOf({ actor: { accountId: 'ann+3@gmail.com', roles: ['buyer'] }, path: { saleId } }),
    );
    expect(await counts()).toMatchObject({ waiting: 1, stopped: 1 });
    await requestAs('ann+4@gmail.com');
    await change(14);
    expect(await sent()).toEqual(['ann+4: Opening soon', 'bo: Opening soon']);
  });

  it('is one mail shortly before the opening, with the link, the time and one-click unsubscribing', async () => {
    const sale = await aSale(20);
    await service.client.request(
      'setMessageSettings',
      callOf({ actor: { accountId: 'ann', roles: ['buyer'] }, body: { language: 'en', timeZone: 'Asia/Tokyo' } }),
    );
    expect(await sale.request('ann')).toEqual(accept({ saleId: sale.saleId, state: 'waiting', notifiedBy: 'email' }));
    expect(await sent()).toEqual([]);
    await sale.change(14);
    expect(await sent()).toEqual(['ann: Opening soon']);
    const { text } = server.mails[0]!;
    expect(text).toMatch(/^List-Unsubscribe: <https:\/\/shop\.example\/v1\/reminders\/[0-9a-f]{32}\/stop>\r$/m);
    expect(text).toContain('List-Unsubscribe-Post: List-Unsubscribe=One-Click\r\n');
    expect(text).not.toMatch(/^Bcc/m);
    const body = text.replaceAll('=\r\n', '');
    for (const part of [`https://shop.example/sale/${sale.saleId}`, 'GMT+9', 'Ten &lt;phones&gt;'])
      expect(body).toContain(part);
    await service.client.request(
      'deleteReminder',
      callOf({ actor: { accountId: 'ann', roles: ['buyer'] }, path: { saleId: sale.saleId } }),
    );
    expect(await sale.request('ann')).toMatchObject({ value: { state: 'sent' } });
    expect(await sent()).toEqual([]);
  });

  it('needs an address, which is kept as long as the reminder, and is erased with it', async () => {
    const sale = await aSale(week);
    expect(await sale.request('ann', null)).toMatchObject({ reason: 'no-address' });
    await sale.request('ann');
    await query("UPDATE buyer_contact SET mail_at = now() - interval '1 year'");
    await service.get(ContactStore).forgetOldAddresses();
    expect(await sale.request('ann', null)).toMatchObject({ ok: true });
    expect(await service.client.request('find-buyer-contact', { accountId: 'ann' })).toMatchObject({
      'notification.reminder': [{ sale_id: sale.saleId }],
    });
    await service.client.request('erase-buyer-contact', { accountId: 'ann' });
    expect(await sale.counts()).toMatchObject({ waiting: 0 });
  });

  it('is offered by email where there is an address, otherwise through the shop, or not at all', async () => {
    const { saleId, counts } = await aSale(10);
    const channels = [];
    for (const [accountId, mail, shopNotifies] of [
      ['ann', 'ann@buyers.example', true],
      ['13800000001', null, true],
      ['13800000002', null, false],
    ] as const) {
      const buyer = { saleId, accountId, mail, shopNotifies };
      for (const name of ['get-reminder', 'set-reminder'] as const) {
        const response = await service.client.request(name, buyer);
        channels.push(response.ok ? response.value.notifiedBy : response.reason);
      }
    }
    expect(channels).toEqual(['email', 'email', 'shop', 'shop', undefined, 'no-address']);
    await service.get(ShopRemindersJob).run(neverStopping);
    expect(await counts()).toMatchObject({ waiting: 1, sent: 1 });
    await query("UPDATE reminder SET state = 'waiting', told_opens_at = NULL");
    expect([await sent(), await counts()]).toMatchObject([['ann: Opening soon'], { waiting: 1, failed: 0 }]);
  });

  it('is stopped by its own link or on the page, and not by a look at the link', async () => {
    const sale = await aSale(10);
    for (const accountId of ['ann', 'bob', 'cid']) await sale.request(accountId);
    await service.client.request(
      'setMessageSettings',
      callOf({ actor: { accountId: 'bob', roles: ['buyer'] }, body: { language: 'zh-CN' } }),
    );
    const [ann, bob] = await query<{ token: string }>('SELECT token FROM reminder ORDER BY account_id');
    const use = (token: string, stops: boolean) => service.client.request('use-stop-link', { token, stops });
    expect(await use(ann!.token, false)).toMatchObject({ value: { button: 'Unsubscribe' } });
    expect(await use(bob!.token, true)).toMatchObject({ value: { heading: '已退订', button: null } });
    expect(await use('guessed', true)).toMatchObject({ value: { heading: 'This link is not valid' } });
    await service.client.request(
      'deleteReminder',
      callOf({ actor: { accountId: 'cid', roles: ['buyer'] }, path: { saleId: sale.saleId } }),
    );
    expect(await sent()).toEqual(['ann: Opening soon']);
    expect(await sale.counts()).toEqual({ available: true, waiting: 0, sent: 1, dropped: 0, failed: 0, stopped: 2 });
    await use(ann!.token, true);
    await sale.change(week);
    expect(await sent()).toEqual([]);
  });

  it('of a raffle says until when to enter, and does not ask to come early', async () => {
    const sale = await aSale(10);
    await query('UPDATE digest_sale SET entries_close_at = closes_at');
    await sale.request('ann');
    expect(await sent()).toEqual(['ann: The raffle opens soon']);
    const body = server.mails[0]!.text.replaceAll('=\r\n', '');
    expect([body.includes('Enter any time before'), body.includes('minutes early')]).toEqual([true, false]);
  });

  it('that is too late is dropped and counted, and waits again if the sale is postponed', async () => {
    const sale = await aSale(0.9);
    await sale.request('ann');
    expect([await sent(), await sale.counts()]).toMatchObject([[], { waiting: 0, dropped: 1 }]);
    await sale.change(10);
    expect(await sent()).toEqual(['ann: Opening soon']);
  });

  it('is tried again if the mail server is busy, and given up if it refuses the address', async () => {
    const sale = await aSale(10);
    for (const accountId of ['busy', 'gone']) await sale.request(accountId);
    server.answers.set('busy@buyers.example', { code: 451, text: '4.2.2 mailbox full' });
    server.answers.set('gone@buyers.example', { code: 550, text: 'User unknown' });
    expect([await sent(), await sale.counts()]).toMatchObject([[], { waiting: 1, failed: 1 }]);
    server.answers.clear();
    expect(await sent()).toEqual([]);
    await query('UPDATE reminder SET claimed_until = now()');
    expect(await sent()).toEqual(['busy: Opening soon']);
  });
});

describe('a sale that changes after the reminder', () => {
  it('is one correction each time, and another reminder only after a long delay', async () => {
    const sale = await aSale(10);
    await sale.request('ann');
    await run();
    for (const minutes of [12, 5, week]) {
      await sale.change(minutes);
      expect([...(await sent()), ...(await sent())]).toEqual(['ann: New opening time']);
    }
    // Only the clock moves.
    await query("UPDATE digest_sale SET opens_at = date_trunc('second', now()) + interval '10 minutes'");
    await query('UPDATE reminder SET told_opens_at = (SELECT opens_at FROM digest_sale)');
    expect(await sent()).toEqual(['ann: Opening soon']);
  });

  it('by a withdrawal is news only for the buyers who have had a mail', async () => {
    const sale = await aSale(10);
    await sale.request('ann');
    await run();
    await sale.request('bob');
    await sale.change(10, 'WITHDRAWN');
    expect([...(await sent()), ...(await sent())]).toEqual(['ann: Sale cancelled']);
    expect(await sale.counts()).toMatchObject({ waiting: 0, sent: 1, dropped: 1 });
  });

  it('is not told twice to a buyer who is also in the waiting line', async () => {
    const sale = await aSale(10);
    await sale.request('in-line-1');
    await run();
    await sale.request('in-line-2');
    await sale.change(week);
    await service.get(MovedSaleJob).run(neverStopping);
    expect(await query('SELECT account_id FROM buyer_message')).toEqual([{ account_id: 'in-line-2' }]);
    expect(await sent()).toEqual(['in-line-1: New opening time', 'in-line-2: The opening time has changed']);
  });
});

describe('many reminders', () => {
  it('are sent once each by two instances', async () => {
    await (await aSale(10)).fill(30);
    await Promise.all([run(), run()]);
    expect([server.mails.length, new Set(server.mails.map(({ to }) => to[0])).size]).toEqual([30, 30]);
  });

  it('pause while mails about orders queue up, but not for one that cannot be sent', async () => {
    await (await aSale(10)).fill(1);
    await addOrderMail('r', "now() - interval '1 minute'", 2);
    expect(await sent()).toEqual([]);
    await addOrderMail('r', "now() + interval '1 hour'", 1);
    expect(await sent()).toEqual(['1: Opening soon']);
  });

  it('delay no mail about an order: 100,000 are due, and the mail server confirms none', async () => {
    const sale = await aSale(10);
    await sale.fill(100_000);
    const read = await rowsRead(service.get(Database), () => service.get(ReminderQueue).claimReminder(sale.saleId));
    expect(read.get('reminder')).toBeLessThan(50);
    const confirming = Promise.withResolvers<void>();
    const stopping = new AbortController();
    server.confirming = confirming.promise;
    const running: Promise<unknown>[] = [service.get(BulkJob).run(stopping.signal)];
    try {
      await eventually(() => expect(server.mails.length).toBeGreaterThanOrEqual(2));
      await addOrderMail('r', 'now()');
      running.push(service.get(DeliverJob).run(neverStopping));
      await eventually(() =>
        expect(server.mails.map(({ text }) => text.includes('Paid.'))).toEqual([false, false, true]),
      );
    } finally {
      stopping.abort();
      confirming.resolve();
      await Promise.all(running);
    }
  });
});
