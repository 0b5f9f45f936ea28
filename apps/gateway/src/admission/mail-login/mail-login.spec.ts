import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { accept, refuse } from '@floodgate/contracts';
import { compileSchema } from '../../openapi/request-validator.js';
import { Switches } from '../../switches/switches.js';
import { callOperation, errorsOf } from '../../testing/contract.js';
import { FakeClient } from '../../testing/fake.client.js';
import { startBuyersGateway, testConfig, type Gateway } from '../../testing/gateway-fixture.js';
import { solve } from '../../testing/solve.js';
import { issueJwt, JwtVerifier } from '../../identity/jwt.js';
import { readPart, writePart } from '../../identity/signature.js';
import { MailLoginTokens } from '../../identity/mail-login-tokens.js';
import { LoginLimits } from './login-limits.js';

const secret = 'mail-login-secret-of-the-tests';
const day = 86_400_000;

describe('the login by mail', () => {
  const usedPuzzles = new Set<string>();
  const client = new FakeClient()
    .on('send-login-code', ({ mail, hasSolvedPuzzle }) =>
      mail.startsWith('often') && !hasSolvedPuzzle
        ? refuse('CHALLENGE_FAILED', 'puzzle-needed')
        : accept({ expiresMs: 0, codeLength: 6, waitMs: 90_000 }),
    )
    .on('get-login-code-status', () => accept({ state: 'waiting' as const, waitMs: 60_000, expiresMs: 0 }))
    .on('use-login-code', ({ code }) =>
      code === '123456' ? accept(null) : refuse('UNAUTHENTICATED', 'login-code-wrong', { triesLeft: 4 }),
    )
    .on('use-login-link', () => accept(null))
    .on('use-challenges', ({ challenges }) =>
      accept({ fresh: challenges.map(({ id }) => !usedPuzzles.has(id) && Boolean(usedPuzzles.add(id))) }),
    );
  let gateway: Gateway;
  beforeAll(async () => {
    // The settings of an identity provider, which the tokens of this login do not fulfil.
    const provider = { JWT_ISSUER: 'https://id.example', JWT_ROLES_CLAIM: 'realm.roles', JWT_TYPE: 'at+jwt' };
    gateway = await startBuyersGateway(
      client,
      testConfig({ MAIL_LOGIN_SECRET: secret, DEV_LOGIN: 'false', CORS_ORIGINS: 'https://own.example', ...provider }),
    );
    const limits = { 'limits.ip.requests-per-minute': 1, 'limits.ip.burst': 5, 'login.requests-per-client-minute': 10 };
    gateway.app.get(Switches).apply({ version: 1, values: { ...limits, 'challenge.tries-easiest': 2 } });
    gateway.app.get(LoginLimits).now = () => 0;
  });
  afterAll(() => gateway.close());

  const from = (host: number) => ({ 'x-forwarded-for': `203.0.113.${host}` });
  const request = (host: number, body: object) =>
    callOperation(gateway.app, 'requestLoginCode', { headers: from(host), body });
  const enter = (host: number, code: string, email = 'ann@shop.example', loginId = 'a'.repeat(22)) =>
    callOperation(gateway.app, 'logInWithCode', {
      headers: from(host),
      body: { email, loginId, code },
    });

  it('gives a token of a buyer whose account is the address in small letters', async () => {
    expect((await callOperation(gateway.app, 'getLogin')).json).toEqual({ kind: 'none', mail: true });
    const sent = await request(1, { email: ' Ann@Shop.example ' });
    expect([sent.status, sent.json.email]).toEqual([202, 'ann@shop.example']);
    expect(JSON.stringify(client.bodies('send-login-code'))).not.toContain('203.0.113');
    expect((await enter(1, '654321')).json).toMatchObject({ code: 'UNAUTHENTICATED', triesLeft: 4 });
    const { json } = await enter(1, ' １23\u00A04-56\n', 'ANN@shop.example');
    const me = await callOperation(gateway.app, 'getMe', { headers: { authorization: `Bearer ${json.token}` } });
    expect(me.json).toMatchObject({ accountId: 'ann@shop.example', roles: ['buyer'] });
  });

  it('takes rare addresses, and gives an international domain the form that lists have too', async () => {
    expect((await request(7, { email: "R&D=o'dea+1@Shop.example" })).json.email).toBe("r&d=o'dea+1@shop.example");
    const { json } = await enter(7, '123456', 'ann@Müller.example');
    const listed = { account: 'ann@müller.example' };
    const check = compileSchema({ type: 'object', properties: { account: { $ref: '#/components/schemas/Account' } } });
    expect(check(listed)).toEqual([]);
    expect([json.accountId, listed.account]).toEqual(['ann@xn--mller-kva.example', 'ann@xn--mller-kva.example']);
  });

  it('keeps the secret of the link from the requester, and takes it for a token', async () => {
    const email = 'link@shop.example';
    const items = [{ itemId: 'Sale000001-2', quantity: 1 }];
    const sent = await request(8, { email, saleId: 'Sale000001', items });
    expect(client.bodies('send-login-code').at(-1)).toMatchObject({ items });
    const { linkPrefix, saleId } = client.bodies('send-login-code').find(({ mail }) => mail === email)!;
    expect([saleId, sent.json.codeLength]).toEqual(['Sale000001', 6]);
    expect(JSON.stringify(sent.json)).not.toContain(linkPrefix);
    const used = await callOperation(gateway.app, 'logInWithLink', {
      body: { email, secret: `${linkPrefix}${'s'.repeat(21)}` },
    });
    expect(used.json.accountId).toBe(email);
    for (const place of [{ saleId: '/evil.example' }, { pageUrl: 'https://evil.example' }])
      expect((await request(8, { email, ...place })).status).toBe(400);
  });

  it('passes on the page of a listed origin for the link, and no other', async () => {
    for (const returnUrl of ['https://own.example/drop', 'https://other.example/drop'])
      expect((await request(18, { email: 'own@shop.example', saleId: 'Sale000001', returnUrl })).status).toBe(202);
    const pages = client.bodies('send-login-code').map(({ returnPage }) => returnPage);
    expect(pages.slice(-2)).toEqual(['https://own.example/drop', undefined]);
  });

  it("confirms a link's page only on a listed origin", async () => {
    const pages: unknown[] = [];
    for (const returnUrl of ['https://own.example/drop', 'https://other.example/drop']) {
      const body = { email: 'own@shop.example', secret: 'a'.repeat(43), returnUrl };
      const { status, json } = await callOperation(gateway.app, 'logInWithLink', { headers: from(19), body });
      pages.push([status, json.returnUrl]);
    }
    expect(pages).toEqual([
      [200, 'https://own.example/drop'],
      [200, undefined],
    ]);
  });

  it('refuses what is no address or no code, and asks no service', async () => {
    const before = client.count('send-login-code') + client.count('use-login-code');
    for (const email of [
      'ann',
      'ann@shop.example, bob@shop.example',
      'ann@shop.example\r\nbcc: b@c.de',
      'ä@shop.example',
    ])
      expect(errorsOf(await request(2, { email }))).toEqual(['INVALID_REQUEST', '/email']);
    for (const code of ['12345', 'abcdef'])
      expect(errorsOf(await enter(2, code))).toEqual(['INVALID_REQUEST', '/code']);
    expect(client.count('send-login-code') + client.count('use-login-code')).toBe(before);
  });

  it('demands a puzzle from a client that asks often, never refuses it, and serves other clients', async () => {
    const statuses: number[] = [];
    for (let at = 0; at < 30; at++) statuses.push((await request(3, { email: `a${at}@shop.example` })).status);
    expect(statuses).toEqual([...Array<number>(5).fill(202), ...Array<number>(25).fill(403)]);
    expect((await request(4, { email: 'bob@shop.example' })).status).toBe(202);
  });

  it('lets a buyer in whose neighbour has used up every limit of their address', async () => {
    const times = (call: () => Promise<{ status: number }>) =>
      Promise.all(Array.from({ length: 12 }, async () => (await call()).status));
    expect(await times(() => callOperation(gateway.app, 'getMe', { headers: from(5) }))).toContain(429);
    expect(await times(() => enter(5, '000000'))).toContain(429);
    await times(() => request(5, { email: 'neighbour@shop.example' }));

    const email = 'ann@shop.example';
    expect((await callOperation(gateway.app, 'getLogin', { headers: from(5) })).status).toBe(200);
    const solution = await solve((await request(5, { email })).json.puzzle);
    const { loginId } = (await request(5, { email, solution })).json;
    expect((await enter(5, '123456', email, loginId)).status).toBe(200);
  });

  it('limits the tries with one login id, from all clients together', async () => {
    const email = 'guessed@shop.example';
    const { loginId } = (await request(9, { email })).json;
    const before = client.count('use-login-code');
    await Promise.all(Array.from({ length: 45 }, (_, at) => enter(100 + at, '000000', email, loginId)));
    expect(client.count('use-login-code') - before).toBe(40);
  });

  it('reports the wait for an email, and limits polls without using up the tries of the code', async () => {
    const email = 'patient@shop.example';
    const { loginId, waitMs } = (await request(10, { email })).json;
    const poll = () => callOperation(gateway.app, 'getLoginCodeStatus', { body: { email, loginId } });
    expect([waitMs, (await poll()).json]).toEqual([
      90_000,
      { state: 'waiting', waitMs: 60_000, expiresAt: expect.stringMatching(/^1970/) },
    ]);
    for (let polls = 1; polls < 40; polls++) await poll();
    expect([(await poll()).status, (await enter(10, '123456', email, loginId)).status]).toEqual([429, 200]);
  });

  it('accepts a solution once, and only for its address', async () => {
    const email = 'often@shop.example';
    const solution = await solve((await request(6, { email })).json.puzzle);
    expect((await request(6, { email: 'bob@shop.example', solution })).status).toBe(403);
    expect((await request(6, { email, solution })).status).toBe(202);
    expect((await request(6, { email, solution })).status).toBe(403);
  });

  it('demands a puzzle from everybody while very many clients ask', async () => {
    const send = (at: number) =>
      callOperation(gateway.app, 'requestLoginCode', {
        headers: { 'x-forwarded-for': `2001:db8:${at}::1` },
        body: { email: `b${at}@shop.example` },
      });
    const responses = await Promise.all(Array.from({ length: 360 }, (_, at) => send(at)));
    expect(new Set(responses.map(({ status }) => status))).toEqual(new Set([202, 403]));
  });

  it('is off without its secret', async () => {
    const plain = await startBuyersGateway();
    const got = await callOperation(plain.app, 'requestLoginCode', { body: { email: 'ann@shop.example' } });
    await plain.close();
    expect([got.status, got.json.detail]).toEqual([404, expect.stringContaining('MAIL_LOGIN_SECRET')]);
  });
});

describe('a token of the login by mail', () => {
  const buyer = { accountId: 'ann@shop.example', roles: ['buyer'] };
  const { token } = new MailLoginTokens([secret]).issue(buyer.accountId, 0);
  const verifier = (...secrets: string[]) =>
    new JwtVerifier({ secrets: ['another-secret-for-staff'], mailLogin: new MailLoginTokens(secrets) });

  it('is valid for 30 days, and while its secret is one of the two', () => {
    expect(verifier('the-new-secret-of-tests', secret).verify(token, 30 * day - 1)).toEqual(buyer);
    expect(verifier(secret).verify(token, 30 * day + 60_000)).toBeNull();
    expect(verifier('the-new-secret-of-tests').verify(token, 0)).toBeNull();
  });

  it('cannot be changed, and its secret makes no token of staff', () => {
    const [header, payload, signature] = token.split('.');
    const claims = { ...(readPart(payload!) as object), sub: 'bob@shop.example' };
    const changed = `${header}.${writePart(claims)}.${signature}`;
    expect(verifier(secret).verify(changed, 0)).toBeNull();
    expect(verifier(secret).verify(issueJwt(secret, { ...buyer, roles: ['operator'] }, 0, day), 0)).toBeNull();
  });

  it('tells where the mails about orders go', async () => {
    const seen: string[][] = [];
    const mailLogin = new MailLoginTokens([secret]);
    await new JwtVerifier({
      secrets: [],
      mailLogin,
      seeMail: ({ accountId }, mail) => void seen.push([accountId, mail!]),
    }).verify(token, 0);
    expect(seen).toEqual([[buyer.accountId, buyer.accountId]]);
  });
});
