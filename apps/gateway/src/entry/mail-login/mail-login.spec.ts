import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { accept, refuse } from '@floodgate/contracts';
import { callOperation, faultsOf } from '../../testing/contract.js';
import { FakeClient } from '../../testing/fake.client.js';
import { startBuyersGateway, testConfig, type Gateway } from '../../testing/gateway.fixture.js';
import { solve } from '../../testing/solve.js';
import { issueJwt, JwtVerifier } from '../../identity/jwt.js';
import { writePart } from '../../identity/signature.js';
import { MailLoginTokens } from '../../identity/mail-login.tokens.js';

const secret = 'mail-login-secret-of-the-tests';
const day = 86_400_000;

describe('the login by mail', () => {
  const usedPuzzles = new Set<string>();
  const client = new FakeClient()
    .on('send-login-code', ({ mail, hasSolvedPuzzle }) =>
      mail.startsWith('often') && !hasSolvedPuzzle ? refuse('CHALLENGE_FAILED', '') : accept({ expiresMs: 0 }),
    )
    .on('use-login-code', ({ code }) =>
      code === '123456' ? accept(null) : refuse('UNAUTHENTICATED', '', { triesLeft: 4 }),
    )
    .on('use-challenges', ({ challenges }) =>
      accept({ fresh: challenges.map(({ id }) => !usedPuzzles.has(id) && Boolean(usedPuzzles.add(id))) }),
    );
  let gateway: Gateway;
  beforeAll(async () => {
    // The settings of an identity provider, which the tokens of this login do not fulfil.
    const provider = { JWT_ISSUER: 'https://id.example', JWT_ROLES_CLAIM: 'realm.roles', JWT_TYPE: 'at+jwt' };
    gateway = await startBuyersGateway(
      client,
      testConfig({ MAIL_LOGIN_SECRET: secret, DEV_LOGIN: 'false', ...provider }),
    );
  });
  afterAll(() => gateway.close());

  const from = (host: number) => ({ 'x-forwarded-for': `203.0.113.${host}` });
  const request = (host: number, body: object) =>
    callOperation(gateway.app, 'requestLoginCode', { headers: from(host), body });
  const enter = (host: number, code: string, email = 'ann@shop.example') =>
    callOperation(gateway.app, 'logInWithCode', {
      headers: from(host),
      body: { email, loginId: 'a'.repeat(22), code },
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

  it('refuses what is no address or no code, and asks no service', async () => {
    const before = client.count('send-login-code') + client.count('use-login-code');
    for (const email of [
      'ann',
      'ann@shop.example, bob@shop.example',
      'ann@shop.example\r\nbcc: b@c.de',
      'ä@shop.example',
    ])
      expect(faultsOf(await request(2, { email }))).toEqual(['INVALID_REQUEST', '/email']);
    for (const code of ['12345', 'abcdef'])
      expect(faultsOf(await enter(2, code))).toEqual(['INVALID_REQUEST', '/code']);
    expect(client.count('send-login-code') + client.count('use-login-code')).toBe(before);
  });

  it('demands a puzzle from a client that asks often, then refuses it, and serves other clients', async () => {
    const statuses: number[] = [];
    for (let at = 0; at < 140; at++) statuses.push((await request(3, { email: `a${at}@shop.example` })).status);
    expect(statuses.slice(0, 6)).toEqual([202, 202, 202, 202, 202, 403]);
    expect(statuses.filter((status) => status === 202)).toHaveLength(5);
    expect(statuses).toContain(429);
    expect((await request(4, { email: 'bob@shop.example' })).status).toBe(202);
  });

  it('limits the tries of a client', async () => {
    const answers = await Promise.all(Array.from({ length: 140 }, () => enter(5, '000000')));
    expect(answers.map(({ status }) => status)).toContain(429);
  });

  it('accepts a solution once, and only for its address', async () => {
    const email = 'often@shop.example';
    const solution = await solve((await request(6, { email })).json.puzzle);
    expect((await request(6, { email: 'bob@shop.example', solution })).status).toBe(403);
    expect((await request(6, { email, solution })).status).toBe(202);
    expect((await request(6, { email, solution })).status).toBe(403);
  });

  it('demands a puzzle from everybody while very many clients ask', async () => {
    const ask = (at: number) =>
      callOperation(gateway.app, 'requestLoginCode', {
        headers: { 'x-forwarded-for': `2001:db8:${at}::1` },
        body: { email: `b${at}@shop.example` },
      });
    const answers = await Promise.all(Array.from({ length: 360 }, (_, at) => ask(at)));
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([202, 403]));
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
    const [header, , signature] = token.split('.');
    const changed = `${header}.${writePart({ sub: 'bob@shop.example', exp: 1e10 })}.${signature}`;
    expect(verifier(secret).verify(changed, 0)).toBeNull();
    expect(verifier(secret).verify(issueJwt(secret, { ...buyer, roles: ['operator'] }, 0, day), 0)).toBeNull();
  });

  it('tells where the mails about orders go', async () => {
    const seen: string[][] = [];
    const mailLogin = new MailLoginTokens([secret]);
    await new JwtVerifier({ secrets: [], mailLogin, seeMail: (...pair) => void seen.push(pair) }).verify(token, 0);
    expect(seen).toEqual([[buyer.accountId, buyer.accountId]]);
  });
});
