import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { Switches } from '../../switches/switches.js';
import { callOperation, type Got } from '../../testing/contract.js';
import { aLane, aSale, bearer, hour, startBuyersGateway, type Gateway } from '../../testing/gateway-fixture.js';
import { solve } from '../../testing/solve.js';
import { FakeClient } from '../../testing/fake.client.js';

const sale = aSale({ challenge: 'proof-of-work' });
const path = { saleId: sale.saleId };
const gateways: Gateway[] = [];
let used: Set<string>;
let client: FakeClient;

/** Another gateway with the same fake for seckill. */
async function another(document = sale): Promise<Gateway> {
  const gateway = await startBuyersGateway(client);
  gateways.push(gateway);
  gateway.catalogue.approved(document);
  gateway.saleCache.applyWhole({ atMs: Date.now(), lanes: [aLane(document)] }, gateway.saleCache.gapCount);
  gateway.app.get(Switches).apply({ version: 1, values: { 'challenge.tries-easiest': 2 } });
  return gateway;
}

beforeEach(() => {
  used = new Set();
  client = new FakeClient()
    .on('get-sale', () => ({ ok: false, code: 'NOT_FOUND', detail: '' }))
    .on('use-challenges', ({ challenges }) => ({
      ok: true,
      value: { fresh: challenges.map(({ saleId, id }) => !used.has(saleId + id) && Boolean(used.add(saleId + id))) },
    }));
});
afterEach(async () => {
  for (const gateway of gateways.splice(0)) await gateway.close();
});

const challenge = (gateway: Gateway, account = 'buyer-1') =>
  callOperation(gateway.app, 'createChallenge', { path, headers: bearer(account, 'buyer') });
const enter = (gateway: Gateway, body?: unknown, account = 'buyer-1') =>
  callOperation(gateway.app, 'createEntryToken', {
    path,
    headers: bearer(account, 'buyer'),
    ...(body === undefined ? {} : { body }),
  });
const word = ({ status, json }: Got) => [status, json.code];
const failed = [403, 'CHALLENGE_FAILED'];

describe('a sale with proof of work', () => {
  it('accepts a solved puzzle only once across all gateways', async () => {
    const first = await another();
    const second = await another();
    const got = await challenge(first);
    expect([got.status, Date.parse(got.json.expiresAt) - first.clock.nowOrLocalMs()]).toEqual([200, 180_000]);
    const solution = await solve(got.json.puzzle);
    const entered = await enter(second, { solution });
    expect(entered.status).toBe(200);
    expect(second.entryTokens.check(entered.json.token, sale.saleId, 'buyer-1', Date.now())).toBe('valid');
    for (const gateway of [first, second]) expect(word(await enter(gateway, { solution }))).toEqual(failed);
  });

  it.each<[string, unknown]>([
    ['no body', undefined],
    ['no solution', {}],
    ['a null solution', { solution: null }],
    ['an invented one', { solution: 'abc' }],
    ['an object', { solution: { a: 1 } }],
  ])('refuses %s', async (_, body) => {
    expect(word(await enter(await another(), body))).toEqual(failed);
    expect(client.count('use-challenges')).toBe(0);
  });

  it("refuses another account's solution", async () => {
    const gateway = await another();
    const solution = await solve((await challenge(gateway)).json.puzzle);
    expect(word(await enter(gateway, { solution }, 'buyer-2'))).toEqual(failed);
    expect((await enter(gateway, { solution })).status).toBe(200);
  });

  it('accepts the solutions of many accounts at the same time', async () => {
    const gateway = await another();
    const accounts = Array.from({ length: 20 }, (_, n) => `buyer-${n}`);
    const solutions = await Promise.all(
      accounts.map(async (account) => solve((await challenge(gateway, account)).json.puzzle)),
    );
    const responses = await Promise.all(
      accounts.map((account, n) => enter(gateway, { solution: solutions[n] }, account)),
    );
    expect(responses.map(({ status }) => status)).toEqual(accounts.map(() => 200));
    expect(client.count('use-challenges')).toBeLessThanOrEqual(20);
  });

  it('is unavailable while used puzzles cannot be checked', async () => {
    const gateway = await another();
    const solution = await solve((await challenge(gateway)).json.puzzle);
    client.fail('use-challenges', 'TIMEOUT');
    expect(word(await enter(gateway, { solution }))).toEqual([503, 'UNAVAILABLE']);
  });

  it('issues puzzles before it opens, and does not use up solutions until then', async () => {
    const gateway = await another(aSale({ challenge: 'proof-of-work', opensAtMs: Date.now() + hour }));
    const solution = await solve((await challenge(gateway)).json.puzzle);
    expect(word(await enter(gateway, { solution }))).toEqual([425, 'SALE_NOT_OPEN']);
    expect(used.size).toBe(0);
  });

  it('gives an account a different puzzle for each request', async () => {
    const gateway = await another();
    const requested: unknown[] = [];
    for (let n = 0; n < 9; n++) requested.push((await challenge(gateway)).json.puzzle.parameters.keyPrefix);
    expect(new Set(requested).size).toBe(9);
  });
});

describe('other sales', () => {
  it('do not check solutions', async () => {
    const gateway = await another(aSale());
    expect((await enter(gateway, { solution: 'whatever' })).status).toBe(200);
    expect(client.count('use-challenges')).toBe(0);
  });

  it('that do not exist issue no puzzles', async () => {
    const gateway = await another();
    const got = await callOperation(gateway.app, 'createChallenge', {
      path: { saleId: 'Unknown' },
      headers: bearer('buyer-1', 'buyer'),
    });
    expect(word(got)).toEqual([404, 'SALE_NOT_FOUND']);
  });
});
