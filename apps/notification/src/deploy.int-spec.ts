import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  AppProcess,
  createDatabase,
  dropNamespace,
  eventually,
  gate,
  FakeRobot,
  testUrl,
} from '@floodgate/platform/testing';
import { Client } from 'pg';
import { MailServer } from './support/mail-server.js';

describe('a deploy while a message is being sent', () => {
  let database: Awaited<ReturnType<typeof createDatabase>>;
  let sql: Client;
  let mail: MailServer;
  let robot: FakeRobot;
  let notification: AppProcess;

  beforeAll(async () => {
    database = await createDatabase();
    mail = await MailServer.start();
    robot = await FakeRobot.start('webhook');
    notification = await AppProcess.start('notification', {
      DATABASE_URL: database.url,
      AMQP_URL: testUrl('TEST_AMQP_URL'),
      NAMESPACE: database.name,
      SMTP_URL: mail.url,
      MAIL_FROM: 'floodgate@shop.example',
      BUYER_MAIL: '{accountId}@relay.example',
      SMTP_CONNECTIONS: '20',
      LOG_LEVEL: 'info',
    });
    sql = new Client({ connectionString: database.url, options: '-c search_path=notification' });
    await sql.connect();
  });
  afterAll(async () => {
    await sql?.end();
    await notification?.stop();
    await robot?.stop();
    await mail?.stop();
    await dropNamespace(database.name);
    await database.drop();
  });

  it('does not send it twice, neither to a buyer nor to the team', async () => {
    const response = gate();
    mail.confirming = robot.responding = response.opened;
    await sql.query(`
      INSERT INTO buyer_message (rid, kind, account_id, version, body, state, claimed_until)
      VALUES ('r', 'paid', 'buyer-1', 2, 'Paid.', 'pending', '-infinity');
      INSERT INTO channel (name, kind, url, secret, hears, saved_by)
      VALUES ('on-call', 'webhook', '${robot.url}', '${robot.secret}', '{alerts}', 'o');
      INSERT INTO team_message (channel, occasion, title, lines) VALUES ('on-call', 'o', 'Redis is away', '{}')`);
    const received = () => ({ buyer: mail.mails.length, team: robot.heard.length });
    await eventually(() => expect(received()).toEqual({ buyer: 1, team: 1 }));
    const exit = notification.kill('SIGTERM');
    // Both receivers answer as late as possible: when the service waits only for them, or has exited.
    await Promise.race([exit, eventually(() => expect(notification.log).toContain('stopping waits for the jobs'))]);
    response.open();
    expect(await exit).toBe(0);
    // Ends the old instance's claims, so that the new instance sends every message that is not recorded as sent.
    await sql.query(
      `UPDATE buyer_message SET claimed_until = '-infinity'; UPDATE channel SET claimed_until = '-infinity'`,
    );
    await notification.restart();
    await eventually(async () => {
      const { rows } = await sql.query('SELECT state FROM buyer_message UNION ALL SELECT state FROM team_message');
      expect(rows).toEqual([{ state: 'delivered' }, { state: 'sent' }]);
    });
    expect(received()).toEqual({ buyer: 1, team: 1 });
  });

  it('and a crash repeats only the mails that were being sent: 400 buyers with a slow mail server', async () => {
    const buyers = 400;
    mail.mails.length = 0;
    mail.delayMs = 20;
    await sql.query(`
      INSERT INTO buyer_message (rid, kind, account_id, version, body, state, claimed_until)
      SELECT 'r' || n, 'paid', 'buyer-' || n, 2, 'Paid.', 'pending', '-infinity' FROM generate_series(1, ${buyers}) AS n`);
    await eventually(() => expect(mail.mails.length).toBeGreaterThan(buyers / 5), 60_000);
    await notification.kill('SIGKILL');
    expect(mail.mails.length).toBeLessThan(buyers);
    // The claims of the killed instance would last half a minute.
    await sql.query("UPDATE buyer_message SET claimed_until = '-infinity' WHERE state = 'pending'");
    await notification.restart();
    await eventually(async () => {
      const { rows } = await sql.query("SELECT count(*)::int FROM buyer_message WHERE state = 'pending'");
      expect(rows).toEqual([{ count: 0 }]);
    }, 120_000);
    expect(new Set(mail.mails.flatMap(({ to }) => to)).size).toBe(buyers);
    expect(mail.mails.length).toBeLessThanOrEqual(buyers + 20);
  }, 240_000);
});
