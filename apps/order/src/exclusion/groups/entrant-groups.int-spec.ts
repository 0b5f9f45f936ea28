import type { Actor, Schema } from '@floodgate/contracts';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { accepted } from '../../support/accepted.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { QueueFixture } from '../../support/queue-fixture.js';
import { Exclusions } from '../exclusions.js';
import { EntrantGroups } from './entrant-groups.js';

let at: PurchaseFixture;
let queues: QueueFixture;
let groups: EntrantGroups;
beforeAll(async () => {
  at = await PurchaseFixture.start();
  queues = new QueueFixture(at);
  groups = at.get(EntrantGroups);
});
afterAll(() => at.drop());

const merchant: Actor = { accountId: 'merchant', roles: ['merchant'] };
const domain = 'reseller.co.uk';

const upcoming = (): Promise<string> =>
  at.sale({ items: [{ quota: 3 }], more: { state: 'ARMED', opensAtMs: Date.now() + 3_600_000 } });
const read = async (saleId: string, nowMs = 0): Promise<Schema<'SaleEntrantGroups'>> =>
  (await groups.list(merchant, [saleId], nowMs))[0]!;
const summary = async (saleId: string): Promise<string[]> =>
  (await read(saleId)).groups.map(
    ({ name, entrants, excluded, isStriking }) => `${name} ${entrants}-${excluded}${isStriking ? '!' : ''}`,
  );
const exclude = async (saleId: string, target: Schema<'ExclusionTarget'>): Promise<unknown> =>
  accepted(await at.get(Exclusions).create(merchant, saleId, { ...target, reason: 'Resells' }));

/** Each `#` in the pattern becomes the entrant's number. */
async function enter(saleId: string, length: number, pattern: string, more: object = {}): Promise<void> {
  const entering = Array.from({ length }, (_, index) =>
    queues.put(saleId, pattern.replaceAll('#', String(index)), [1], more),
  );
  expect(new Set(await Promise.all(entering))).toEqual(new Set(['ok']));
}

it('groups by registrable domain and by network, but never by a large provider or relay', async () => {
  const saleId = await upcoming();
  await enter(saleId, 8, 'bot@Shop#.Reseller.co.uk');
  await enter(saleId, 2, 'customer-#', { mailDomain: domain });
  await enter(saleId, 5, 'staff#@office.co.uk');
  await enter(saleId, 4, 'child#@family.example', { network: 'home' });
  await enter(saleId, 11, 'fan#@gmail.com', { network: 'campus' });
  await enter(saleId, 10, 'fan#@privaterelay.appleid.com');
  expect(await summary(saleId)).toEqual([`${domain} 10-0!`, 'office.co.uk 5-0', 'campus 11-0!']);
  expect(await groups.accounts(merchant, saleId, domain)).toHaveLength(10);
  for (const name of ['gmail.com', 'gm_il.com', 'com', 'co.uk', 'family.example', 'home'])
    expect(await groups.accounts(merchant, saleId, name)).toEqual([]);

  await exclude(saleId, { domain });
  await exclude(saleId, { accountIds: ['fan0@gmail.com', 'fan1@gmail.com'] });
  expect(await summary(saleId)).toEqual(['office.co.uk 5-0', `${domain} 10-10`, 'campus 11-2']);
  expect(await groups.accounts(merchant, saleId, 'campus')).toEqual(
    [10, 2, 3, 4, 5, 6, 7, 8, 9].map((n) => `fan${n}@gmail.com`),
  );
});

it('reveals nothing about the draw, and ignores a network that everyone shares', async () => {
  const saleId = await upcoming();
  await enter(saleId, 10, `bot#@${domain}`, { network: 'proxy' });
  expect(await summary(saleId)).toEqual([`${domain} 10-0!`]);
  const seen = (): Promise<unknown> => Promise.all([read(saleId), groups.accounts(merchant, saleId, domain)]);
  const before = await seen();
  await queues.open(saleId);
  await queues.settle(saleId);
  expect(await queues.winners(saleId)).toHaveLength(3);
  expect(await seen()).toEqual(before);
});

it("shows no merchant another's entrants", async () => {
  const saleId = await upcoming();
  await enter(saleId, 5, `bot#@${domain}`);
  const stranger = { ...merchant, accountId: 'stranger' };
  expect(await groups.list(merchant, [saleId, 'unknown'], 0)).toMatchObject([{ saleId, entrants: 5 }]);
  expect(await groups.list(stranger, [saleId], 0)).toEqual([]);
  expect(await groups.accounts(stranger, saleId, domain)).toBeNull();
});

it('counts a large sale in the background, and again only after minutes or an exclusion', async () => {
  const saleId = await upcoming();
  await queues.putCrowd(saleId, 2_000, () => [1]);
  await enter(saleId, 10, `bot#@${domain}`);
  const until = (nowMs: number, group: object): Promise<void> =>
    eventually(async () => expect(await read(saleId, nowMs)).toMatchObject({ isCounting: false, groups: [group] }));
  expect(await read(saleId)).toMatchObject({ isCounting: true, countedAt: null });
  await until(0, { entrants: 10, isStriking: false });
  await enter(saleId, 1, `late@${domain}`);
  expect(await read(saleId, 299_000)).toMatchObject({ isCounting: false, entrants: 2_010 });
  expect(await read(saleId, 300_000)).toMatchObject({ isCounting: true, entrants: 2_010 });
  await until(300_000, { entrants: 11 });
  await exclude(saleId, { domain });
  await until(320_000, { excluded: 11 });
});
