import { expect } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { inPostgres } from '../../../tools/local-platform/src/infra/in-servers.js';
import { expectStatus, type Api } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import type { WatchedPlatform } from './watched-platform.js';

const reminders = 600;
/** All reminders are due at once if their sale opens in 15 minutes. They are dropped a minute before that. */
const opensInMs = 15 * 60_000;
const alertWithinMs = 180_000;
const patiently = { timeoutMs: 120_000 };

type Sale = Awaited<ReturnType<Api['armedSale']>>;

/** Uses up the mail server's quota in the middle of a list of reminders, while buyers order, and renews it after the alert. */
export async function expectPageAboutQuota(watched: WatchedPlatform): Promise<void> {
  const { api, mail, prometheus } = watched;
  const messageIds = (): string[] => mail.mails.map(({ text }) => /^Message-ID:\s+<(\S+)@/m.exec(text)![1]!);
  const reminded = (): string[] => mail.mails.map(({ to }) => to[0]!).filter((to) => to.startsWith('fan-'));
  const requestCode = () => api.call('POST', '/v1/login/code', { body: { email: 'late@buyers.example' } });
  const sale = await api.armedSale([{ quota: 10 }]);
  const confirmations = await buy(api, sale);

  // Slow enough that a fast machine does not send the whole list between two looks.
  mail.delayMs = 50;
  await approveSaleWithReminders(watched);
  await eventually(() => expect(reminded().length).toBeGreaterThan(reminders / 3), patiently);
  mail.refusal = { at: 'DATA', reply: '550 5.4.5 Daily user sending limit exceeded' };
  mail.delayMs = 0;
  const missing = (): string[] => [...new Set(confirmations).difference(new Set(messageIds()))];
  try {
    const [late] = await Promise.all([
      buy(api, sale),
      watched.untilHeard(['FIRING page: BuyersFailing', 'failing for buyers: email; cause: email-server-down'], {
        timeoutMs: alertWithinMs,
      }),
    ]);
    confirmations.push(...late);
    const transactional = 'floodgate_health_failing{cause="email-server-down", subject="transactional"}';
    await eventually(async () => expect(await prometheus.query(transactional)).toHaveLength(1), patiently);
    expect((await requestCode()).body).toMatchObject({ code: 'UNAVAILABLE' });
    expect(missing()).toEqual(expect.arrayContaining(late));
    expect(reminded().length).toBeLessThan(reminders);
  } finally {
    mail.refusal = null;
  }

  await eventually(() => expect(missing()).toEqual([]), { timeoutMs: 60_000 });
  await eventually(() => expect(new Set(reminded()).size).toBe(reminders), patiently);
  const ids = messageIds();
  expect([ids.length - new Set(ids).size, reminded().length]).toEqual([0, reminders]);
  expect((await requestCode()).status).toBeLessThan(300);
  await eventually(async () => {
    expect(
      await prometheus.query('ALERTS{alertname=~"MailsWait|RemindersDropped"} or ALERTS{cause="email-server-down"}'),
    ).toEqual([]);
    const counted = await prometheus.query('sum(floodgate_mails_total{kind="reminder",outcome="sent"})');
    expect(counted).toMatchObject([{ value: reminders }]);
  }, patiently);
}

/** Three buyers order and pay. @returns the ids of the mails that confirm their payments */
function buy(api: Api, sale: Sale): Promise<string[]> {
  return Promise.all(
    Array.from({ length: 3 }, async () => {
      const buyer = api.buyer(`${randomUUID()}@buyers.example`);
      const { reservationId } = expectStatus(
        202,
        await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]),
      );
      await buyer.until(reservationId, ['ORDERED']);
      await buyer.pay(reservationId);
      return `${reservationId}.paid`;
    }),
  );
}

/** The list is written by SQL, because the requests would take longer than the mails. */
async function approveSaleWithReminders({ api, platform }: WatchedPlatform): Promise<void> {
  const opensAt = new Date(Date.now() + opensInMs).toISOString();
  const closesAt = new Date(Date.now() + 2 * opensInMs).toISOString();
  const input = api.saleInput([{}], { opensAt, closesAt });
  const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', input));
  expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/submit`));
  expectStatus(200, await api.admin('approver', 'POST', `/sales/${id}/approve`));
  await inPostgres(platform.run.postgres.url, (sql) =>
    sql.query(
      `INSERT INTO notification.reminder (sale_id, account_id, token)
       SELECT $1, 'fan-' || n || '@buyers.example', md5(n::text) FROM generate_series(1, ${reminders}) AS n`,
      [id],
    ),
  );
}
