import { BlockList } from '@floodgate/platform';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { RequestOf, AttemptResult, Block } from '@floodgate/contracts';
import { RefusalReport } from './refusal-report.js';
import { callOperation } from '../testing/contract.js';
import { aLane, aSale, bearer, startBuyersGateway, type Gateway } from '../testing/gateway-fixture.js';
import { FakeClient } from '../testing/fake.client.js';
import { BlockListRefresher } from './block-list-refresher.js';

const entry = (accountId: string, version: number, changes: Partial<Block> = {}): Block => ({
  accountId,
  version,
  blocked: true,
  untilMs: null,
  ...changes,
});

describe('the block list of a gateway', () => {
  it('applies the newest version of each entry, in any order', () => {
    const list = new BlockList();
    list.apply([entry('a', 2, { blocked: false }), entry('b', 3)]);
    list.apply([entry('a', 1)]);
    expect([list.isBlocked('a', 0), list.isBlocked('b', 0), list.isBlocked('c', 0)]).toEqual([false, true, false]);
  });

  it('blocks all spellings of a mail address, but no other id that differs only in case', () => {
    const list = new BlockList();
    list.apply([entry('Ann@Shop.example', 1), entry('id5C', 2)]);
    expect(['ann@shop.example', 'id5C', 'id5c'].map((one) => list.isBlocked(one, 0))).toEqual([true, true, false]);
  });

  it('keeps the block of one +tag after an earlier release has lifted that of another', () => {
    const list = new BlockList();
    list.apply([entry('ann+1@shop.example', 1), entry('ann+2@shop.example', 2, { blocked: false })]);
    expect(list.isBlocked('ann@shop.example', 0)).toBe(true);
  });

  it('blocks until the end of the block, and forgets it later', () => {
    const list = new BlockList();
    list.apply([entry('a', 1, { untilMs: 1_000 })]);
    expect([list.isBlocked('a', 999), list.isBlocked('a', 1_000)]).toEqual([true, false]);
    list.version = 1;
    list.forgetPast(1e9);
    list.apply([entry('a', 1)]);
    expect(list.isBlocked('a', 0)).toBe(true);
  });
});

describe('a gateway', () => {
  const sale = aSale();
  let client: FakeClient;
  let gateway: Gateway;
  beforeEach(async () => {
    client = new FakeClient();
    client.on('reserve', ({ attempts }: RequestOf<'reserve'>) => ({
      results: attempts.map(({ gate }): AttemptResult =>
        gate === 'clear' ? { word: 'reserved', number: 1, reservedAtMs: Date.now() } : { word: 'gated' },
      ),
    }));
    client.on('report-refusals', () => ({ noted: true }));
    gateway = await startBuyersGateway(client);
    gateway.catalogue.approved(sale);
    const lane = aLane(sale);
    gateway.clock.see(lane.atMs);
    gateway.saleCache.applyWhole({ atMs: lane.atMs, lanes: [lane] }, null);
  });
  afterEach(() => gateway.close());

  const reserve = (
    accountId: string,
    entryToken = gateway.entryTokens.issue({
      saleId: sale.saleId,
      accountId: accountId,
      notBeforeMs: 0,
      expiresMs: Date.now() + 60_000,
    }),
  ) =>
    callOperation(gateway.app, 'createReservation', {
      path: { saleId: sale.saleId },
      headers: { ...bearer(accountId, 'buyer'), 'idempotency-key': 'k' },
      body: { entryToken, items: [{ itemId: 'Sale000001-1', quantity: 1 }] },
    });

  it('sends attempts of blocked accounts to seckill with a mark, so that a replay still gets its response', async () => {
    gateway.app.get(BlockList, { strict: false }).apply([entry('bot', 1)]);
    expect((await reserve('bot')).json).toMatchObject({ status: 403, code: 'BUYER_BLOCKED' });
    expect((await reserve('honest')).status).toBe(202);
    expect(
      client.bodies('reserve').flatMap(({ attempts }) => attempts.map(({ accountId, gate }) => [accountId, gate])),
    ).toEqual([
      ['bot', 'buyer-blocked'],
      ['honest', 'clear'],
    ]);
  });

  it('requests changes whose events were lost, page by page', async () => {
    client.on('list-blocks', ({ after }: RequestOf<'list-blocks'>) => ({
      entries: after < 2 ? [entry(`bot-${after + 1}`, after + 1)] : [],
      more: after < 1,
    }));
    expect(await gateway.app.get(BlockListRefresher, { strict: false }).catchUp()).toBe(true);
    const list = gateway.app.get(BlockList, { strict: false });
    expect([list.isBlocked('bot-1', 0), list.isBlocked('bot-2', 0), list.version]).toEqual([true, true, 2]);
  });

  it('admits no account before the list is loaded', async () => {
    client.fail('list-blocks', 'TIMEOUT');
    gateway.app.get(BlockList, { strict: false }).version = null;
    expect((await reserve('honest')).json.code).toBe('UNAVAILABLE');
    expect(client.count('reserve')).toBe(0);
  });

  it('reports forged entry tokens to promotion once a second, with the same id until it answers', async () => {
    const report = gateway.app.get(RefusalReport, { strict: false });
    for (let n = 0; n < 3; n++)
      expect((await reserve('bot', 'et1.forged.forged')).json.code).toBe('ENTRY_TOKEN_INVALID');
    const expired = gateway.entryTokens.issue({
      saleId: sale.saleId,
      accountId: 'late',
      notBeforeMs: 0,
      expiresMs: gateway.clock.nowOrLocalMs() - 1,
    });
    expect((await reserve('late', expired)).json.code).toBe('ENTRY_TOKEN_INVALID');
    client.fail('report-refusals', 'TIMEOUT');
    await report.send();
    client.on('report-refusals', () => ({ noted: true }));
    await report.send();
    await report.send();
    const reports = client.bodies('report-refusals');
    expect(reports).toHaveLength(2);
    expect(reports[1]).toEqual(reports[0]);
    expect(reports[0]?.abuses).toEqual([{ accountId: 'bot', saleId: sale.saleId, count: 3 }]);
  });
});
