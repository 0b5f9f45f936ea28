import { accept, refuse } from '@floodgate/contracts';
import { Database, RequestClient } from '@floodgate/platform';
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
  jest
    .spyOn(client, 'request')
    .mockImplementation(async (name, ...rest) => (order[name]?.(rest[0]) as never) ?? request(name, ...rest));
});
beforeEach(async () => {
  original = (await at.draft()).id;
  excluding = new Set([original]);
  isRefusing = false;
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

it('a copy keeps the exclusions on request, and otherwise warns until it has them', async () => {
  const [kept, plain] = [await copy(true), await copy()];
  expect([kept.reasons, await warnedAbout(kept.id)]).toEqual([[], []]);
  expect([plain.reasons, await warnedAbout(plain.id)]).toEqual([['exclusions-not-copied'], [original]]);
  isRefusing = true;
  expect((await copy(true)).reasons).toEqual(['exclusions-copy-failed']);
});

it('sessions keep them too, and warn about those of an earlier session', async () => {
  const input = { title: 'Tour', copyOf: original, sessions: [1, 2, 3].map(times), keepExclusions: true };
  const created = await at.client.request('create-activity', { actor: merchant, input, nowMs: Date.now() });
  if (!created.ok) throw new Error(created.detail);
  const ids = created.value.sessions.map(({ saleId }) => saleId);
  expect(excluding).toEqual(new Set([original, ...ids]));
  excluding = new Set([ids[1]!]);
  expect(await Promise.all(ids.map(warnedAbout))).toEqual([[], [], [ids[1]]]);
});
