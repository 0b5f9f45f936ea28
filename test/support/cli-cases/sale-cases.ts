import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import { expectStatus, type Api } from '../api.js';
import type { CliOptions, CliRun } from '../cli.js';
import { eventually } from '../eventually.js';
import type { SaleFixtures } from '../samples/sale-fixtures.js';

export interface SaleStage {
  readonly api: Api;
  readonly fixtures: SaleFixtures;
  readonly ended: (exit: number, args: string, options?: CliOptions) => Promise<CliRun>;
}

const stateOf = async (api: Api, id: string): Promise<string> =>
  expectStatus(200, await api.admin('operator', 'GET', `/sales/${id}`)).state;

const pulledIn = async (api: Api, id: string): Promise<string[]> => {
  const { items } = expectStatus(200, await api.call('GET', `/v1/sales/${id}/stock`));
  return items.filter((item: { pulled?: boolean }) => item.pulled).map((item: { id: string }) => item.id);
};

const draft = async (api: Api): Promise<string> => {
  const times = { opensAt: '2090-01-01T10:00:00.000Z', closesAt: '2090-01-01T11:00:00.000Z' };
  return expectStatus(201, await api.admin('merchant', 'POST', '/sales', api.saleInput([{}], times))).id;
};

/** The id of an activity of two drafts. */
const draftActivity = async (api: Api): Promise<string> => {
  const saleIds = [await draft(api), await draft(api)];
  return expectStatus(201, await api.admin('merchant', 'POST', '/activities', { title: 'Hours', saleIds })).id;
};

/** Test cases of the commands about sales, their stock and the inventory. */
export const saleCases = (stage: () => SaleStage): Record<string, () => Promise<void>> => ({
  'sale list': async () => {
    const { fixtures, ended } = stage();
    const ids = [await fixtures.submittedSale({ title: 'First\u001b[31m' }), await fixtures.submittedSale()];
    const listed = (await ended(0, 'sale list --json --limit 1000')).json();
    expect(listed).toMatchObject({
      more: false,
      items: expect.arrayContaining(
        ids.map((id) => expect.objectContaining({ id, state: 'SUBMITTED', items: expect.any(Array) })),
      ),
    });
    const { out } = await ended(0, 'sale list');
    expect(out).toMatch(/^ID +STATE +TITLE .*CLOSES/);
    expect(out).toMatch(new RegExp(`^${ids[0]} +SUBMITTED +First\\?\\[31m `, 'm'));
    expect((await ended(0, 'sale list --limit 1')).out).toContain('increase --limit');
  },
  'sale show': async () => {
    const { fixtures, ended } = stage();
    const id = await fixtures.submittedSale();
    const { out } = await ended(0, `sale show ${id}`);
    expect(out).toMatch(/^state +SUBMITTED$/m);
    expect(out).toMatch(new RegExp(`^${id}-1 +sku-.* Kettle +goods +2\\.50 GBP +5 +-$`, 'm'));
    expect((await ended(0, `sale show ${id} --visitors 100`)).out).toMatch(/^payment-time: /m);
    expect((await ended(0, `sale show ${id} --json`)).json()).toMatchObject({
      id,
      items: [{ title: 'Kettle' }],
      preflight: { rows: expect.any(Array) },
    });
  },
  'sale copy': async () => {
    const { api, fixtures, ended } = stage();
    const id = await fixtures.submittedSale({ description: 'For tea' });
    const asMerchant = { env: { FLOODGATE_TOKEN: api.as('m-test', 'merchant') } };
    const copyTo = (exit: number, opensAt: string) =>
      ended(exit, `sale copy ${id} --opens ${opensAt} --closes 2090-01-02T00:00:00Z`, asMerchant);
    const { out } = await copyTo(0, '2090-01-01T11:00:00+01:00');
    const [, copy = ''] = /^(\S+) is a draft that opens at 2090-01-01T10:00:00.000Z\n$/.exec(out) ?? [];
    expect(expectStatus(200, await api.admin('operator', 'GET', `/sales/${copy}`))).toMatchObject({
      state: 'DRAFT',
      description: 'For tea',
      items: [{ title: 'Kettle' }],
    });
    expect((await copyTo(1, 'tomorrow')).err).toContain('/opensAt');
  },
  'activity create': async () => {
    const { api, fixtures, ended } = stage();
    const id = await fixtures.submittedSale();
    const asMerchant = { env: { FLOODGATE_TOKEN: api.as('m-test', 'merchant') } };
    const hourly = `activity create ${id} 2090-01-01T11:00:00+01:00 --every 60 --count 3 --minutes 30 --units-planned --title Hours --one-session-per-buyer`;
    expect((await ended(0, `${hourly} --json`, asMerchant)).json()).toMatchObject({
      title: 'Hours',
      oneSessionPerBuyer: true,
      sessions: [10, 11, 12].map((hour) => ({
        state: 'DRAFT',
        opensAt: `2090-01-01T${hour}:00:00.000Z`,
        closesAt: `2090-01-01T${hour}:30:00.000Z`,
      })),
    });
    const weekly = `activity create ${id} 2090-01-01T10:00:00Z,2090-01-08T10:00:00Z --units-left`;
    const { out } = await ended(0, weekly, asMerchant);
    expect((await ended(0, weekly, asMerchant)).out).toBe(out);
    expect(out).toMatch(/^\S+ +DRAFT +.* 2090-01-08T10:00:00.000Z /m);
    expect(out).toMatch(/^SESSION +SKU +LEFTOVERS UP TO +EARLIER PRICE +SOLD AT$/m);
    expect((await ended(2, `activity create ${id} 2090-01-01T10:00:00Z`, asMerchant)).err).toContain('--units-left');
    await ended(2, `activity create ${id} 2090-01-01T10:00:00`, asMerchant);
    await ended(2, `activity create ${id} 2090-01-01T10:00:00Z --every 60`, asMerchant);
  },
  'activity group': async () => {
    const { api, ended } = stage();
    const asMerchant = { env: { FLOODGATE_TOKEN: api.as('m-test', 'merchant') } };
    const first = await draft(api);
    const second = await draft(api);
    const { out } = await ended(0, `activity group ${first} ${second} --title Both`, asMerchant);
    for (const id of [first, second]) expect(out).toMatch(new RegExp(`^${id} +DRAFT `, 'm'));
    expect((await ended(1, `activity group ${first} ${second}`, asMerchant)).err).toContain('/saleIds/1');
  },
  'activity repeat': async () => {
    const { api, ended } = stage();
    const asMerchant = { env: { FLOODGATE_TOKEN: api.as('m-test', 'merchant') } };
    const series = '2030-03-30T10:00:00+01:00 --every 1440 --count 2 --time-zone Europe/Berlin --units-planned';
    const daily = `activity repeat ${await draftActivity(api)} ${await draft(api)} ${series}`;
    const { out } = await ended(0, daily, asMerchant);
    expect(out).toMatch(/^\S+ +DRAFT +.* 2030-03-31T08:00:00.000Z /m);
    expect((await ended(0, daily, asMerchant)).out).toBe(out);
  },
  'activity add': async () => {
    const { api, ended } = stage();
    const asMerchant = { env: { FLOODGATE_TOKEN: api.as('m-test', 'merchant') } };
    const id = await draftActivity(api);
    expect((await ended(0, `activity add ${id} ${await draft(api)}`, asMerchant)).out.match(/ DRAFT /g)).toHaveLength(
      3,
    );
    expect((await ended(1, `activity add ${id} none`, asMerchant)).err).toContain('/saleIds/0');
  },
  'activity show': async () => {
    const { api, ended } = stage();
    const id = await draftActivity(api);
    expect((await ended(0, `activity show ${id}`)).out).toMatch(
      new RegExp(`^activity ${id}, for buyers at http.*#/activity/${id}\nSESSION +STATE `),
    );
    expect((await ended(1, 'activity show none')).err).toContain('NOT_FOUND');
  },
  'activity submit': async () => {
    const { api, ended } = stage();
    const id = await draftActivity(api);
    const asMerchant = { env: { FLOODGATE_TOKEN: api.as('m-test', 'merchant') } };
    expect((await ended(0, `activity submit ${id}`, asMerchant)).out.match(/ SUBMITTED /g)).toHaveLength(2);
    expect((await ended(1, `activity submit ${id}`, asMerchant)).err).toContain('INVALID_TRANSITION');
  },
  'activity recall': async () => {
    const { api, ended } = stage();
    const id = await draftActivity(api);
    const asMerchant = { env: { FLOODGATE_TOKEN: api.as('m-test', 'merchant') } };
    expectStatus(200, await api.admin('merchant', 'POST', `/activities/${id}/submit`));
    expect((await ended(0, `activity recall ${id}`, asMerchant)).out.match(/ DRAFT /g)).toHaveLength(2);
  },
  'activity approve': async () => {
    const { api, ended } = stage();
    const id = await draftActivity(api);
    expect((await ended(1, `activity approve ${id}`)).err).toContain('is DRAFT');
    expectStatus(200, await api.admin('merchant', 'POST', `/activities/${id}/submit`));
    expect((await ended(0, `activity approve ${id}`)).out.match(/ APPROVED /g)).toHaveLength(2);
  },
  'sale reminders': async () => {
    const { fixtures, ended } = stage();
    expect((await ended(0, `sale reminders ${await fixtures.submittedSale()}`)).out).toMatch(/^waiting +0\nsent +0$/m);
    await ended(1, 'sale reminders nothing');
  },
  'sale waves': async () => {
    const { api, ended } = stage();
    const asMerchant = { env: { FLOODGATE_TOKEN: api.as('m-test', 'merchant') } };
    const opensAt = '2090-01-01T10:00:00.000Z';
    const later = '2090-01-01T12:00:00.000Z';
    const input = api.saleInput([{ skuId: 'cup', quota: 5 }], { opensAt, closesAt: '2090-01-02T00:00:00.000Z' });
    const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', input));
    const { out } = await ended(0, `sale waves ${id} cup ${opensAt}=40,2090-01-01T13:00:00+01:00=60`, asMerchant);
    expect(out).toMatch(new RegExp(`^${id}-1 +2 +${later} +60$`, 'm'));
    expect((await ended(0, `sale show ${id}`)).out).toMatch(new RegExp(`^${id}-1 +cup .* 100 `, 'm'));
    expect((await ended(1, `sale waves ${id} cup ${later}=1,${opensAt}=1`, asMerchant)).err).toContain('wave 2 of cup');
    await ended(2, `sale waves ${id} cup noon`, asMerchant);
  },
  'sale waitlist': async () => {
    const { api, ended } = stage();
    const asMerchant = { env: { FLOODGATE_TOKEN: api.as('m-test', 'merchant') } };
    const closesAt = '2090-01-02T00:00:00.000Z';
    const endsAt = '2090-01-03T00:00:00.000Z';
    const input = api.saleInput([{}], { opensAt: '2090-01-01T10:00:00.000Z', closesAt });
    const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', input));
    const set = (exit: number, time: string) => ended(exit, `sale waitlist ${id} --ends ${time}`, asMerchant);
    expect((await set(0, endsAt)).out).toContain(`the waitlist of ${id} ends at ${endsAt}`);
    expect((await set(1, closesAt)).err).toContain('waitlistEndsAt');
    expect((await set(0, 'default')).out).toContain('ends at its default time');
  },
  'sale arm': async () => {
    const { api, fixtures, ended } = stage();
    const id = await fixtures.submittedSale();
    expect((await ended(1, `sale arm ${id}`, { roles: ['operator'] })).err).toContain('FORBIDDEN');
    expect(await stateOf(api, id)).toBe('SUBMITTED');
    expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/recall`));
    const { version } = expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/submit`));
    expect(await ended(1, `sale arm ${id}`)).toMatchObject({
      out: expect.stringMatching(new RegExp(`version ${version}:.*Kettle`, 's')),
      err: expect.stringContaining('submitted more than once'),
    });
    expect((await ended(0, `sale arm ${id} --reviewed ${version} --wait 120`)).out).toMatch(/ is OPEN\n$/);
    expect(await stateOf(api, id)).toBe('OPEN');
    const skuId = `sku-short-${id}`;
    expectStatus(200, await api.admin('operator', 'PUT', `/inventory/${skuId}`, { units: 1 }));
    const short = expectStatus(
      201,
      await api.admin('merchant', 'POST', '/sales', api.saleInput([{ skuId, quota: 5 }])),
    ).id;
    expect((await ended(1, `sale arm ${short}`)).out).toContain(
      'is DRAFT: only a submitted or approved sale can be armed',
    );
    expectStatus(200, await api.admin('merchant', 'POST', `/sales/${short}/submit`));
    expect((await ended(1, `sale arm ${short} --wait 120`)).out).toContain(skuId);
    // A sale that misses its opening would turn the health verdict bad for other tests.
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${short}/withdraw`));
    expect(
      (
        await ended(
          0,
          `sale arm ${await fixtures.submittedSale({ opensAt: new Date(Date.now() + 86_400_000).toISOString(), closesAt: new Date(Date.now() + 90_000_000).toISOString() })}`,
        )
      ).out,
    ).toContain('ten minutes before');
    const later = { opensAt: new Date(Date.now() + 86_400_000).toISOString() };
    const items = [{ skuId, quota: 5 }];
    const closesAt = new Date(Date.now() + 90_000_000).toISOString();
    const held = expectStatus(
      201,
      await api.admin('merchant', 'POST', '/sales', api.saleInput(items, { ...later, closesAt })),
    ).id;
    expectStatus(200, await api.admin('merchant', 'POST', `/sales/${held}/submit`));
    expect((await ended(1, `sale arm ${held}`)).out).toMatch(new RegExp(`from being armed.*\\ninventory: .*${skuId}`));
  },
  'sale pause': async () => {
    const { api, ended } = stage();
    const { id } = await api.armedSale([{}]);
    expect((await ended(0, `sale pause ${id} --json`)).json()).toMatchObject({ id, state: 'PAUSED' });
    expect((await ended(1, `sale pause ${id}`)).err).toContain('INVALID_TRANSITION');
  },
  'sale resume': async () => {
    const { api, ended } = stage();
    const { id } = await api.armedSale([{}]);
    await ended(0, `sale pause ${id}`);
    expect((await ended(0, `sale resume ${id}`)).out).toBe(`${id} is OPEN\n`);
  },
  'sale pull': async () => {
    const { api, ended } = stage();
    const { id, items } = await api.armedSale([{}, {}]);
    const pull = `sale pull ${id} ${items[0]!.skuId} --reason recall`;
    expect((await ended(2, pull)).err).toContain('add --yes');
    expect((await ended(2, `sale pull ${id} unknown --reason recall --yes`)).err).toContain(
      'no SKU or product named unknown',
    );
    expect((await ended(0, `${pull} --dry-run`)).out).toContain('would be off sale');
    expect(await pulledIn(api, id)).toEqual([]);
    expect((await ended(0, `${pull} --yes`)).out).toContain('is off sale\nunpaid orders cancelled: 0');
    await eventually(async () => expect(await pulledIn(api, id)).toEqual([items[0]!.id]));
  },
  'sale restore': async () => {
    const { api, ended } = stage();
    const { id, items } = await api.armedSale([{}]);
    const { skuId } = items[0]!;
    await ended(0, `sale pull ${id} ${skuId} --reason recall --yes`);
    expect((await ended(0, `sale restore ${id} ${skuId} --reason safe`)).out).toBe(`${skuId} is restored\n`);
    expect((await ended(0, `sale restore ${id} ${skuId} --reason safe`)).out).toBe(`${skuId} was not pulled\n`);
  },
  'sale close': async () => {
    const { api, ended } = stage();
    const { id } = await api.armedSale([{}]);
    expect((await ended(2, `sale close ${id}`)).err).toContain('add --yes');
    expect(await stateOf(api, id)).toBe('OPEN');
    expect((await ended(0, `sale close ${id} --yes`)).out).toBe(`${id} is ENDED\n`);
  },
  'inventory set': async () => {
    const { ended } = stage();
    const skuId = `Tür/80%-${randomUUID()}`;
    expect((await ended(1, `inventory show ${skuId}`)).err).toContain('NOT_FOUND');
    expect((await ended(0, `inventory set ${skuId} 7 --merchant m-test --json`)).json()).toMatchObject({
      skuId,
      merchantId: 'm-test',
      onShelf: 7,
      free: 7,
    });
    await ended(2, `inventory set ${skuId} many`);
  },
  'inventory show': async () => {
    const { ended } = stage();
    const skuId = `Tür/90-${randomUUID()}`;
    await ended(0, `inventory set ${skuId} 7`);
    expect((await ended(0, `inventory show ${skuId}`)).out).toMatch(/^on the shelf +7$/m);
  },
});
