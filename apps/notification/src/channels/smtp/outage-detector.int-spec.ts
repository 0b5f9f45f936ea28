import { Database } from '@floodgate/platform';
import { startService, type RunningService } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { AppModule } from '../../app.module.js';
import { OutageDetector } from './outage-detector.js';
import { OutageStore } from './outage.store.js';
import { readFailure } from './smtp-failure.js';

let service: RunningService;
beforeAll(async () => {
  service = await startService((urls) => AppModule.with(urls));
});
afterEach(() => query('DELETE FROM mail_outage; DELETE FROM mail_stall'));
afterAll(() => service.stop());

const query = (sql: string) => service.get(Database).query(sql);
const isDown = () => service.get(OutageStore).isDown('transactional');
/** As if the server had deferred every email for ten minutes. */
const stall = () =>
  query(
    "INSERT INTO mail_stall (stream, kind, since) VALUES ('transactional', 'deferred', now() - interval '10 minutes')",
  );

describe('a temporary error', () => {
  const newInstance = () => new OutageDetector('transactional', new OutageStore(service.get(Database)));
  const fail = (detector: OutageDetector, command: string, response: string, to = 'ann@buyers.example') => {
    const error = { code: 'EENVELOPE', command, response, responseCode: Number(response.slice(0, 3)) };
    return detector.noteFailed({ to, isLogin: false }, readFailure(error, to));
  };

  it('becomes an outage when nothing gets through, dated from the first failure', async () => {
    const detector = newInstance();
    expect(await fail(detector, 'MAIL FROM', '451 later')).toBe(false);
    await query("UPDATE mail_stall SET since = since - interval '90 seconds'");
    expect(await fail(detector, 'MAIL FROM', '451 later')).toBe(true);
    expect(await query("SELECT FROM mail_outage WHERE since <= now() - interval '90 seconds'")).toHaveLength(1);
  });

  it.each([
    ['another instance has sent an email', () => newInstance().noteAccepted('bob@buyers.example')],
    ['the previous error was long ago', () => query('UPDATE mail_stall SET failed_at = since')],
  ])('is no outage if %s', async (_what, interrupt) => {
    await stall();
    await interrupt();
    await fail(newInstance(), 'MAIL FROM', '451 later');
    expect(await isDown()).toBe(false);
  });

  it.each([
    ['RCPT TO', '452 Quota exceeded', ['ann', 'ann', 'ann']],
    ['RCPT TO', '450 Too many messages, slow down', ['ann', 'ann', 'ann']],
    ['RCPT TO', '550 Account over quota', ['ann', 'ann', 'ann']],
    ['DATA', '552 Disk quota exceeded', ['ann', 'ann', 'ann']],
    ['DATA', '452 Kein Speicherplatz', ['ann', 'ann', 'ann']],
    ['RCPT TO', '452 4.2.2 Over quota', ['ann', 'bob', 'cat']],
  ])('of a mailbox is never an outage: %s, %s, %j', async (command, reply, names) => {
    await stall();
    const detector = newInstance();
    for (const name of names) await fail(detector, command, reply, `${name}@buyers.example`);
    expect(await isDown()).toBe(false);
  });
});
