import { randomBytes } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { itemsInLoginLink, parseLoginLink } from '@floodgate/client';
import type { RequestOf } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { callOf, eventually, startService, type RunningService } from '@floodgate/platform/testing';
import { AppModule } from '../app.module.js';
import { Mailer } from '../channels/mailer.js';
import { OutageStore } from '../channels/smtp/outage.store.js';
import { lookOfSale, ShopClient } from '../compose/shop.client.js';
import { MailServer } from '../support/mail-server.js';

let server: MailServer;
let service: RunningService;
beforeAll(async () => {
  server = await MailServer.start();
  const mail = { SMTP_URL: server.url, MAIL_FROM: { name: 'Lamps', address: 'shop@shop.example' } };
  service = await startService((urls) =>
    AppModule.with({ ...urls, ...mail, BUYER_MAIL: '{accountId}', PUBLIC_URL: 'https://shop.example/' }),
  );
});
afterAll(async () => {
  await service.stop();
  await server.stop();
});

type Login = RequestOf<'send-login-code'>;
const newId = (): string => randomBytes(16).toString('base64url');
const newLogin = (changes: Partial<Login> = {}): Login => ({
  mail: `${randomBytes(6).toString('hex')}@buyers.example`,
  loginId: newId(),
  client: 'home',
  hasSolvedPuzzle: false,
  ...changes,
});
const send = (login: Login) =>
  service.client.request('send-login-code', { linkPrefix: randomBytes(16).toString('base64url'), ...login });
const mailsTo = (mail: string) => server.mails.filter(({ to }) => to.includes(mail));
const sql = (text: string, ...values: unknown[]) => service.get(Database).query(text, values);

/** Waits until the emails are recorded as sent, which starts their lifetimes, and then makes them older. */
async function age({ mail }: Login, time: string): Promise<void> {
  await eventually(async () =>
    expect(await sql("SELECT FROM login_code WHERE mail = $1 AND state = 'waiting'", mail)).toEqual([]),
  );
  await sql('UPDATE login_code SET created_at = created_at - $2::interval WHERE mail = $1', mail, time);
}

/** Requests a code, and reads it in the mail. */
async function codeOf(login: Login): Promise<string> {
  const before = mailsTo(login.mail).length;
  expect(await send(login)).toMatchObject({ ok: true });
  await eventually(() => expect(mailsTo(login.mail)).toHaveLength(before + 1));
  return /^\d{6,}/m.exec(mailsTo(login.mail)[before]!.text)![0];
}

/** `in`, or the tries that are left. */
async function enter({ mail, area, loginId }: Login, code: string): Promise<unknown> {
  const response = await service.client.request('use-login-code', { mail, area, loginId, code });
  return response.ok ? 'in' : response.extra?.['triesLeft'];
}

/** The links in the mails to this address, in the order of their arrival. */
const linksTo = (mail: string): string[] =>
  mailsTo(mail).flatMap(({ text }) => /^https:\S+/m.exec(text.replaceAll('=\r\n', '').replaceAll('=3D', '=')) ?? []);

async function follow(url: string, changes: Partial<RequestOf<'use-login-link'>> = {}): Promise<boolean> {
  const { email, secret } = parseLoginLink(url)!;
  return (await service.client.request('use-login-link', { mail: email, linkSecret: secret, ...changes })).ok;
}
const wrong = 'no code';
const times = <T>(count: number, call: (at: number) => Promise<T>): Promise<T[]> =>
  Promise.all(Array.from({ length: count }, (_, at) => call(at)));

it.each([
  ["the platform's only shop", undefined, null],
  ['the shop of the sale that the request names', 'Sale1', 'Sale1'],
  ["the platform's only shop if the named sale has none", 'Unknown', null],
])('a login mail comes from %s', async (_, saleId, withShop) => {
  const shop = { name: 'Pottery', replyTo: 'help@pottery.example' };
  const look = jest
    .spyOn(service.get(ShopClient), 'lookOf')
    .mockImplementation(async (id) => lookOfSale({ items: [] }, id === withShop ? shop : null));
  const login = newLogin({ saleId });
  await codeOf(login).finally(() => look.mockRestore());
  const { text } = mailsTo(login.mail)[0]!;
  for (const line of ['From: Pottery <', 'Reply-To: help@pottery.example', 'Subject: Your login code for Pottery'])
    expect(text).toContain(line);
});

describe('a login code', () => {
  it('works once, also if it is sent many times at once', async () => {
    const login = newLogin();
    const code = await codeOf(login);
    expect(code).toMatch(/^\d{6}$/);
    expect((await times(8, () => enter(login, code))).filter((response) => response === 'in')).toHaveLength(1);
    expect(await enter(login, code)).toBe(0);
  });

  it('has five tries, also if they come at once', async () => {
    const patient = newLogin();
    const guessed = newLogin();
    const codes = [await codeOf(patient), await codeOf(guessed)];
    for (const left of [4, 3, 2, 1]) expect(await enter(patient, wrong)).toBe(left);
    expect(await enter(patient, codes[0]!)).toBe('in');
    await times(20, () => enter(guessed, wrong));
    expect(await sql('SELECT tries FROM login_code WHERE mail = $1', guessed.mail)).toEqual([{ tries: 5 }]);
    expect(await enter(guessed, codes[1]!)).toBe(0);
  });

  it('expires after ten minutes', async () => {
    const login = newLogin();
    const code = await codeOf(login);
    await age(login, '9 minutes');
    expect(await enter(login, wrong)).toBe(4);
    await age(login, '1 minute');
    expect(await enter(login, code)).toBe(0);
  });

  it('does not log in to another address', async () => {
    const own = newLogin();
    const other = newLogin({ loginId: own.loginId });
    await codeOf(other);
    expect(await enter(other, await codeOf(own))).toBe(4);
  });

  it('is neither replaced nor used up by a stranger', async () => {
    const buyer = newLogin();
    const stranger = newLogin({ mail: buyer.mail, client: 'elsewhere' });
    const code = await codeOf(buyer);
    await codeOf(stranger);
    await times(5, () => enter(stranger, wrong));
    expect(await enter(buyer, code)).toBe('in');
  });

  it('still works after the buyer has asked again, and then ends the other one', async () => {
    const login = newLogin();
    const first = await codeOf(login);
    const second = await codeOf(login);
    expect([await enter(login, first), await enter(login, second)]).toEqual(['in', 0]);
  });

  it('is in no row and no subject, and its row is exported and erased with the person', async () => {
    // A random address could contain the digits of the code.
    const login = newLogin({ mail: 'exported@buyers.example' });
    const code = await codeOf(login);
    expect(mailsTo(login.mail)[0]!.text).toContain('Subject: Your login code for Lamps\r\n');
    const rows = await sql(
      'SELECT (mail || client)::bytea || login_hash || code_hash || link_hash AS stored FROM login_code WHERE mail = $1',
      login.mail,
    );
    for (const secret of [code, login.loginId, parseLoginLink(linksTo(login.mail)[0]!)!.secret])
      expect((rows[0]!['stored'] as Buffer).includes(secret)).toBe(false);
    const person = { accountId: login.mail.toUpperCase() };
    expect((await service.client.request('find-buyer-contact', person))['notification.login_code']).toEqual([
      { mail: login.mail, tries: 0, is_used: false, created_at: expect.any(String) },
    ]);
    await service.client.request('erase-buyer-contact', person);
    expect(await sql('SELECT FROM login_code WHERE mail = $1', login.mail)).toEqual([]);
  });
});

describe('the link in a login mail', () => {
  it('leads to the sale at the storefront, and works once, also for a rare address', async () => {
    const login = newLogin({ mail: "r&d=o'dea@buyers.example", saleId: 'Sale1', pageUrl: 'https://evil.example/' });
    await codeOf(login);
    const [link = ''] = linksTo(login.mail);
    expect(link).toMatch(/^https:\/\/shop\.example\/sale\/Sale1#login=/);
    expect((await times(8, () => follow(link))).filter(Boolean)).toHaveLength(1);
  });

  it("carries the guest's choice", async () => {
    const items = [
      { itemId: 'Sale1-42', quantity: 1 },
      { itemId: 'Sale1-7', quantity: 10 },
    ];
    const login = newLogin({ saleId: 'Sale1', items });
    await codeOf(login);
    const [link = ''] = linksTo(login.mail);
    expect([itemsInLoginLink(link), await follow(link)]).toEqual([items, true]);
  });

  it("names the shop's own page, but opens the storefront", async () => {
    const items = [{ itemId: 'Sale1-7', quantity: 2 }];
    const returnPage = 'https://own.example/go/Sale1-8:3?to=elsewhere&p=1';
    const login = newLogin({ saleId: 'Sale1', items, returnPage });
    await codeOf(login);
    const [link = ''] = linksTo(login.mail);
    expect(link).toMatch(/^https:\/\/shop\.example\/sale\/Sale1#login=/);
    expect(parseLoginLink(link)?.returnUrl).toBe(returnPage);
    expect([itemsInLoginLink(link), await follow(link)]).toEqual([items, true]);
  });

  it('is for one address, and expires after an hour', async () => {
    const login = newLogin();
    const other = newLogin();
    for (const one of [login, login, other]) await codeOf(one);
    const [first = '', second = ''] = linksTo(login.mail);
    expect(await follow(first, { mail: other.mail })).toBe(false);
    await age(login, '59 minutes');
    expect(await follow(first)).toBe(true);
    await age(login, '1 minute');
    expect(await follow(second)).toBe(false);
  });

  it('ends with its code, and ends the code only in the browser that asked for it', async () => {
    const typed = newLogin();
    const here = newLogin();
    const elsewhere = newLogin();
    expect(await enter(typed, await codeOf(typed))).toBe('in');
    expect(await follow(linksTo(typed.mail)[0]!)).toBe(false);
    const codes = [await codeOf(here), await codeOf(elsewhere)];
    await follow(linksTo(here.mail)[0]!, { loginId: here.loginId });
    await follow(linksTo(elsewhere.mail)[0]!);
    expect([await enter(here, codes[0]!), await enter(elsewhere, codes[1]!)]).toEqual([0, 'in']);
  });
});

it('a login of staff has a long code and a link to the console, and neither works in the other area', async () => {
  const staff = newLogin({ area: 'staff', pageUrl: 'https://staff.example/console/' });
  const buyer = { ...staff, area: undefined };
  const code = await codeOf(staff);
  const buyerCode = await codeOf(buyer);
  const [link = '', buyerLink = ''] = linksTo(staff.mail);
  expect([code.length, link.split('#')[0]]).toEqual([10, staff.pageUrl]);
  expect(mailsTo(staff.mail)[0]!.text).toContain('Subject: Your login code for the Lamps console');
  expect([await enter(buyer, code), await enter(staff, buyerCode)]).toEqual([4, 4]);
  expect([await follow(link), await follow(buyerLink, { area: 'staff' })]).toEqual([false, false]);
  expect([await follow(link, { area: 'staff' }), await enter(staff, code)]).toEqual([true, 'in']);
});

describe('requests for the codes of one address', () => {
  it('need a puzzle after three unused codes in a day, and then get longer codes', async () => {
    const login = newLogin();
    expect(await enter(login, await codeOf(login))).toBe('in');
    for (let count = 0; count < 3; count++) await codeOf(login);
    await age(login, '23 hours');
    expect(await send(login)).toMatchObject({ code: 'CHALLENGE_FAILED' });
    expect(await codeOf({ ...login, hasSolvedPuzzle: true })).toMatch(/^\d{10}$/);
    await age(login, '1 hour');
    expect(await codeOf(login)).toMatch(/^\d{6}$/);
  });

  it('are limited for one client, so that the buyer still gets a code', async () => {
    const stranger = newLogin({ client: 'elsewhere', hasSolvedPuzzle: true });
    const responses = await times(20, () => send({ ...stranger, loginId: newId() }));
    expect(responses.filter(({ ok }) => ok)).toHaveLength(4);
    await eventually(() => expect(mailsTo(stranger.mail)).toHaveLength(4));
    const buyer = newLogin({ mail: stranger.mail, hasSolvedPuzzle: true });
    expect(await enter(buyer, await codeOf(buyer))).toBe('in');
  });

  it('are limited for all clients together, and then the owner logs in with a link, again and again', async () => {
    const login = newLogin({ hasSolvedPuzzle: true });
    const responses = await times(20, (at) => send({ ...login, client: `bot ${at}` }));
    expect(responses.filter(({ ok }) => ok)).toHaveLength(8);
    await times(5, () => enter(login, wrong));
    await age(login, '29 minutes');
    const refused = await send(login);
    expect(refused).toMatchObject({ code: 'RATE_LIMITED', extra: { scope: 'account', hasLink: true } });
    expect(!refused.ok && refused.extra?.['retryAfterMs']).toBeLessThanOrEqual(60_000);
    await eventually(() => expect(linksTo(login.mail)).toHaveLength(8));
    for (const link of linksTo(login.mail)) expect(await follow(link)).toBe(true);

    await times(5, () => send(login));
    await eventually(() => expect(linksTo(login.mail)).toHaveLength(9));
    expect(mailsTo(login.mail)[8]!.text).toContain('Subject: Your login link for Lamps');
    expect(await follow(linksTo(login.mail)[8]!)).toBe(true);
    await age(login, '1 minute');
    expect(await send(login)).toMatchObject({ ok: true });
  });

  it("count all its spellings, and leave a way in for the buyer's own", async () => {
    const spelling = (tag: string): Login => newLogin({ mail: `ann${tag}@spelled.example`, hasSolvedPuzzle: true });
    await service.client.request(
      'setMessageSettings',
      callOf({ actor: { accountId: spelling('+shop').mail, roles: ['buyer'] }, body: { language: 'en' } }),
    );
    const responses = await times(20, (at) => send(spelling(`+${at}`)));
    expect(responses.filter(({ ok }) => ok)).toHaveLength(8);
    expect(await sql("SELECT FROM login_code WHERE person = 'ann@spelled.example'")).toHaveLength(9);
    expect(await codeOf(spelling(''))).toHaveLength(6);
    expect(await send(spelling('+shop'))).toMatchObject({ code: 'RATE_LIMITED' });
    await eventually(() => expect(linksTo(spelling('+shop').mail)).toHaveLength(1));
  });
});

it('addresses that get unclear refusals do not close the login for others', async () => {
  const attempts = jest.spyOn(service.get(Mailer), 'send');
  await times(6, (at) => {
    const login = newLogin({ client: 'stranger', hasSolvedPuzzle: at % 2 === 0 });
    server.answers.set(login.mail, { code: 550, text: 'Mailbox unavailable or access denied' });
    return send(login);
  });
  await eventually(() => expect(attempts.mock.results.length).toBeGreaterThanOrEqual(6));
  await Promise.allSettled(attempts.mock.results.map(({ value }) => value));
  attempts.mockRestore();
  await codeOf(newLogin());
  // Their retries would run into the next test.
  await sql("DELETE FROM login_code WHERE client = 'stranger'");
});

it('the response does not say whether a mailbox exists, but it says that the mail server takes no mails', async () => {
  const unknown = newLogin();
  const promised = newLogin();
  server.answers.set(unknown.mail, { code: 550, text: 'no such user' });
  expect(await send(unknown)).toEqual({
    ok: true,
    value: { expiresMs: expect.any(Number), waitMs: expect.any(Number), codeLength: 6 },
  });
  // An outage of bulk mails refuses no login.
  await service.get(OutageStore).noteFailed('bulk', '454');
  await codeOf(newLogin());
  server.refusal = { at: 'AUTH', reply: '535 Authentication Credentials Invalid' };
  expect(await send(promised)).toMatchObject({ ok: true });
  await eventually(async () => expect(await send(newLogin())).toMatchObject({ code: 'UNAVAILABLE' }));
  server.refusal = null;
  await eventually(async () => {
    await sql('UPDATE mail_outage SET probe_at = now()');
    expect(mailsTo(promised.mail)).toHaveLength(1);
    expect(await send(newLogin())).toMatchObject({ ok: true });
  }, 20_000);
});
