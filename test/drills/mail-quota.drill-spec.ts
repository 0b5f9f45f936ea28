import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { FakeRobot } from '@floodgate/platform/testing';
import pg from 'pg';
import { MailServer } from '../../apps/notification/src/support/mail-server.js';
import { Observer } from '../../tools/local-platform/src/observe/observer.js';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type Platform } from '../support/platform.js';
import { PrometheusClient } from '../support/monitoring/prometheus.client.js';

const reminders = 10_000;
const startWithinMs = 400_000;
/** All reminders are due at once if their sale opens in 15 minutes. They are dropped a minute before that. */
const opensInMs = 15 * 60_000;
const alertWithinMs = 180_000;
const patiently = { timeoutMs: 400_000 };

/** Uses the real rules and routes, so the alert takes as long as on a real platform. */
describe('promise: a used-up quota pages within three minutes, and loses no mail', () => {
  let platform: Platform;
  let observer: Observer;
  let server: MailServer;
  let chat: FakeRobot;
  let api: Api;
  let sql: pg.Client;

  beforeAll(async () => {
    [server, chat] = await Promise.all([MailServer.start(), FakeRobot.start('webhook')]);
    const notification = { SMTP_URL: server.url, SMTP_CONNECTIONS: '20' };
    platform = await startPlatform({ mailbox: true, serviceEnv: async () => ({ notification }) });
    api = new Api(platform.run);
    sql = new pg.Client({ connectionString: platform.run.postgres.url });
    await sql.connect();
    const { stateDir, logDir } = platform;
    observer = await Observer.start(platform.run, { stateDir, logDir, note: () => undefined });
    const channel = { kind: 'webhook', url: chat.url, secret: chat.secret, hears: ['alerts'] };
    expectStatus(200, await api.admin('operator', 'PUT', '/channels/on-call', channel));
  }, startWithinMs);
  afterAll(async () => {
    await sql?.end();
    await observer?.stop();
    await platform?.stop();
    await Promise.all([server?.stop(), chat?.stop()]);
  });

  const messageIds = (): string[] => server.mails.map(({ text }) => /^Message-ID:\s+<(\S+)@/m.exec(text)![1]!);
  const reminded = (): string[] => server.mails.map(({ to }) => to[0]!).filter((to) => to.startsWith('fan-'));
  const requestCode = () => api.call('POST', '/v1/login/code', { body: { email: 'late@buyers.example' } });

  /** The list is written by SQL, because the requests would take longer than the mails. */
  async function approveSaleWithReminders(): Promise<void> {
    const [opensAt, closesAt] = [1, 2].map((times) => new Date(Date.now() + times * opensInMs).toISOString());
    const input = api.saleInput([{}], { opensAt, closesAt });
    const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', input));
    expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/submit`));
    expectStatus(200, await api.admin('approver', 'POST', `/sales/${id}/approve`));
    await sql.query(
      `INSERT INTO notification.reminder (sale_id, account_id, token)
       SELECT $1, 'fan-' || n || '@buyers.example', md5(n::text) FROM generate_series(1, ${reminders}) AS n`,
      [id],
    );
  }

  /** Buyers order and pay, one after another, until `stop` is called. */
  async function startBuying(): Promise<{ paid: string[]; stop: () => Promise<void> }> {
    const closesAt = new Date(Date.now() + 2 * opensInMs).toISOString();
    const sale = await api.armedSale([{ quota: 10_000 }], { closesAt });
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    const paid: string[] = [];
    const stopping = new AbortController();
    const buying = (async () => {
      while (!stopping.signal.aborted) {
        const buyer = api.buyer(`buyer-${paid.length}@buyers.example`);
        const { reservationId } = expectStatus(202, await buyer.reserve(sale.id, items));
        await buyer.until(reservationId, ['ORDERED']);
        await buyer.pay(reservationId);
        paid.push(reservationId);
      }
    })();
    // `stop` reports the failure.
    buying.catch(() => undefined);
    return { paid, stop: () => (stopping.abort(), buying) };
  }

  it(
    'in the middle of 10,000 reminders, while buyers order',
    async () => {
      const { paid, stop } = await startBuying();
      let paidBefore = 0;
      try {
        await approveSaleWithReminders();
        await eventually(() => expect(reminded().length).toBeGreaterThan(reminders / 2), patiently);
        server.refusal = { at: 'DATA', reply: '550 5.4.5 Daily user sending limit exceeded' };
        const refusedAtMs = Date.now();
        paidBefore = paid.length;
        await eventually(() => expect(chat.texts.join('\n')).toContain('FIRING page: MailServerDown'), {
          timeoutMs: alertWithinMs,
        });
        console.log(`Paged after ${Math.round((Date.now() - refusedAtMs) / 1_000)} s and ${server.refusals} refusals.`);
        expect(chat.texts.join('\n')).toContain('the mail server takes no transactional mails');
        expect((await requestCode()).body).toMatchObject({ code: 'UNAVAILABLE' });
      } finally {
        await stop();
      }
      const confirmations = paid.map((reservationId) => `${reservationId}.paid`);
      const missing = (): string[] => [...new Set(confirmations).difference(new Set(messageIds()))];
      const waiting = missing().length;
      console.log(`${paidBefore} buyers paid before the outage. ${waiting} confirmations wait.`);
      expect(Math.min(paidBefore, waiting, reminders - reminded().length)).toBeGreaterThan(0);

      server.refusal = null;
      await eventually(() => expect(missing()).toEqual([]), { timeoutMs: 60_000 });
      await eventually(() => expect(new Set(reminded()).size).toBe(reminders), patiently);
      const ids = messageIds();
      expect([ids.length - new Set(ids).size, reminded().length]).toEqual([0, reminders]);

      expect((await requestCode()).status).toBeLessThan(300);
      const prometheus = new PrometheusClient(observer.url);
      await eventually(async () => {
        expect(await prometheus.query('ALERTS{alertname=~"Mail.*|RemindersDropped"}')).toEqual([]);
        const counted = await prometheus.query('sum(floodgate_mails_total{kind="reminder",outcome="sent"})');
        expect(counted).toMatchObject([{ value: reminders }]);
      }, patiently);
    },
    opensInMs,
  );
});
