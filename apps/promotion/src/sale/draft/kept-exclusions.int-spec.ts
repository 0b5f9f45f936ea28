import { accept, refuse } from '@floodgate/contracts';
import { Database, RequestClient, RequestError } from '@floodgate/platform';
import { afterAll, beforeAll, beforeEach, expect, it, jest } from '@jest/globals';
import { fromNow, merchant, minuteMs, PromotionFixture } from '../../support/promotion-fixture.js';
import { AudienceMembers } from '../audience-members.js';
import { PreflightFacts } from '../preflight/preflight-facts.js';
import { warnings } from '../preflight/preflight.js';
import { SaleStore } from '../sale.store.js';

let at: PromotionFixture;
let original: string;
/** The sales that have the order service's one exclusion. */
let excluding: Set<string>;
let isRefusing: boolean;
let isDown: boolean;

beforeAll(async () => {
  at = await PromotionFixture.start();
  const client = at.service.get(RequestClient);
  const request = client.request.bind(client);
  const order: Record<string, (call: any) => unknown> = {
    'count-missing-exclusions': ({ saleId, fromSaleIds }) => ({
      sales: fromSaleIds.flatMap((id: string) =>
        excluding.has(id) && !excluding.has(saleId) ? { saleId: id, count: 1 } : [],
      ),
    }),
    copyExclusions: ({ path, body }) => {
      if (isRefusing) return refuse('NOT_FOUND', 'sale-not-found');
      if (excluding.has(body.fromSaleId)) excluding.add(path.id);
      return accept({ copied: 1 });
    },
  };
  jest.spyOn(client, 'request').mockImplementation(async (name, ...rest) => {
    if (isDown && order[name]) throw new RequestError('TIMEOUT', name);
    return (order[name]?.(rest[0]) as never) ?? request(name, ...rest);
  });
});
beforeEach(async () => {
  original = (await at.draft()).id;
  excluding = new Set([original]);
  isRefusing = false;
  isDown = false;
});
afterAll(() => at?.service.stop());

const times = (hour: number) => ({
  opensAt: fromNow(hour * 60 * minuteMs),
  closesAt: fromNow((hour * 60 + 30) * minuteMs),
});
async function copy(keepExclusions?: boolean): Promise<{ id: string; reasons: unknown[] }> {
  const copied = await at.client.request('copy-sale', {
    actor: merchant,
    saleId: original,
    ...times(1),
    keepExclusions,
  });
  if (!copied.ok) throw new Error(copied.detail);
  return { id: copied.value.id, reasons: (copied.value.warnings ?? []).map(({ reason }) => reason) };
}
async function warnedAbout(saleId: string): Promise<unknown[]> {
  const { service } = at;
  const facts = new PreflightFacts(
    service.get(RequestClient),
    null as never,
    service.get(Database),
    service.get(AudienceMembers),
  );
  const sale = (await service.get(SaleStore).find(saleId))!;
  return warnings(sale, await facts.ofSale(sale), Date.now()).flatMap(({ check, params }) =>
    check === 'exclusions' ? params!['saleId'] : [],
  );
}

it('a copy keeps the exclusions unless that is declined', async () => {
  const [kept, plain] = [await copy(), await copy(false)];
  expect([kept.reasons, await warnedAbout(kept.id)]).toEqual([[], []]);
  expect([plain.reasons, await warnedAbout(plain.id)]).toEqual([[], [original]]);
});

const notCopied = { code: 'UNAVAILABLE', reason: 'exclusions-copy-failed' };

it('no copy or session is stored while the exclusions are unavailable', async () => {
  const stored = () => at.service.get(Database).query('SELECT id FROM sale ORDER BY id');
  const before = await stored();
  isDown = true;
  const request = { actor: merchant, saleId: original, ...times(1) };
  expect(await at.client.request('copy-sale', request)).toMatchObject(notCopied);
  const input = { title: 'Tour', copyOf: original, sessions: [1, 2].map(times), units: 'planned' };
  const activity = await at.client.request('create-activity', { actor: merchant, input, nowMs: Date.now() });
  expect(activity).toMatchObject(notCopied);
  expect(await stored()).toEqual(before);
  expect(await at.client.request('copy-sale', { ...request, keepExclusions: false })).toMatchObject({ ok: true });
});

it('a copy whose exclusions failed is refused, and its repeat completes it', async () => {
  const request = { actor: merchant, saleId: original, ...times(1), key: 'weekly' };
  isRefusing = true;
  expect(await at.client.request('copy-sale', request)).toMatchObject(notCopied);
  isRefusing = false;
  expect(await at.client.request('copy-sale', request)).toMatchObject({ value: { replayed: true } });
  expect(excluding.size).toBe(2);
});

it('sessions keep them too, and warn about those of an earlier session', async () => {
  const input = {
    title: 'Tour',
    copyOf: original,
    sessions: [1, 2, 3].map(times),
    units: 'planned',
    keepExclusions: true,
  };
  const created = await at.client.request('create-activity', { actor: merchant, input, nowMs: Date.now() });
  if (!created.ok) throw new Error(created.detail);
  const ids = created.value.sessions.map(({ saleId }) => saleId);
  expect(excluding).toEqual(new Set([original, ...ids]));
  excluding = new Set([ids[1]!]);
  expect(await Promise.all(ids.map(warnedAbout))).toEqual([[], [], [ids[1]]]);
});
