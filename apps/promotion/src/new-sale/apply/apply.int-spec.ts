import type { Actor, DeclaredSale, Outcome, RequestOf, Schema } from '@floodgate/contracts';
import { Database, Jobs, RequestClient } from '@floodgate/platform';
import { callOf } from '@floodgate/platform/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { idOfItem } from '../../sale/sale.js';
import { SaleStore } from '../../sale/sale.store.js';
import { minuteMs, operator, PromotionFixture } from '../../support/promotion-fixture.js';
import { soundFacts } from '../../support/sound-facts.js';

const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;
const firstNightMs = Date.now() + dayMs;

let at: PromotionFixture;
let database: Database;
let job: Actor;
let merchants = 0;
/** What the order service says: the units that each item of a sale has sold, and the entries for products that an edit takes away. */
const sold = new Map<string, number>();
let entries = 0;

beforeAll(async () => {
  at = await PromotionFixture.start();
  database = at.service.get(Database);
  await at.service.get(Jobs).stop('arm-sales');
  const client = at.service.get(RequestClient);
  const request = client.request.bind(client);
  jest.spyOn(client, 'request').mockImplementation(async (name, ...rest) => {
    if (name === 'get-address-source') return { source: 'account' } as never;
    if (name === 'preview-queue-impact')
      return { affected: entries, honoured: 0, changes: entries ? [{ kind: 'unavailable', entries }] : [] } as never;
    if (name !== 'count-units') return request(name, rest[0] as never, rest[1]);
    const sale = await stored((rest[0] as { saleId: string }).saleId);
    const left = (quota: number): number => quota - (sold.get(sale.id) ?? 0);
    return { items: sale.items.map((item) => ({ itemId: idOfItem(sale, item), left: left(item.quota) })) };
  });
});
beforeEach(async () => {
  entries = 0;
  job = await newJob();
});
afterAll(() => at?.service.stop());

async function newJob(): Promise<Actor> {
  const merchantId = `shop-${++merchants}`;
  await at.client.request('allowSelfPublishing', callOf({ actor: operator, path: { merchantId } }));
  return { accountId: 'key-1', roles: ['merchant'], merchantId, key: { rights: ['publish-sales'], createdBy: 'ann' } };
}

const item = (skuId: string, more: object = {}) => ({
  skuId,
  title: `Product ${skuId}`,
  kind: 'goods',
  price: { amount: 500, currency: 'EUR' },
  quota: 10,
  ...more,
});

/** @param hour counted from the first night */
const session = (hour: number, items: object[], more: Partial<DeclaredSale> = {}): DeclaredSale => ({
  reference: `at-${hour}`,
  activity: { reference: 'daily', title: 'Daily deals' },
  terms: {
    title: 'Deals',
    opensAt: new Date(firstNightMs + hour * hourMs).toISOString(),
    closesAt: new Date(firstNightMs + (hour + 4) * hourMs).toISOString(),
    items,
  },
  ...more,
});

const forty = (hour: number) => Array.from({ length: 40 }, (_, n) => item(`${hour}-${n}`));
const day = (): DeclaredSale[] => [10, 14, 20].map((hour) => session(hour, forty(hour)));

type Options = Partial<RequestOf<'apply-sales'>>;
const apply = (sales: DeclaredSale[], options: Options = {}) =>
  at.client.request('apply-sales', { actor: job, sales, nowMs: Date.now(), ...options }, { timeoutMs: 30_000 });
const applied = async (sales: DeclaredSale[], options?: Options): Promise<Schema<'AppliedSale'>[]> =>
  valueOf(await apply(sales, options)).sales;
const stored = async (saleId: string | null) => (await at.service.get(SaleStore).find(saleId!))!;
const arm = (saleId: string | null) =>
  database.query("UPDATE sale SET state = 'ARMED', arm_asks = 1 WHERE id = $1", [saleId]);

function valueOf<T>(response: Outcome<T>): T {
  if (!response.ok) throw new Error(JSON.stringify(response));
  return response.value;
}

/** Changes with every write. Events are written only together with a new version. */
const traces = () =>
  database.query(`SELECT (SELECT sum(version) FROM sale) AS versions, (SELECT count(*) FROM audit_log) AS entries,
    (SELECT count(*) FROM activity) AS activities`);

describe('a file of sales', () => {
  it('publishes three sessions of one channel, and changes nothing as a dry run or when repeated', async () => {
    const empty = await traces();
    expect(await applied(day(), { dryRun: true })).toMatchObject(Array(3).fill({ outcome: 'created', saleId: null }));
    expect(await traces()).toEqual(empty);

    const sales = await applied(day());
    const { activityId, saleId } = sales[0]!;
    expect(sales).toMatchObject(Array(3).fill({ outcome: 'created', itemCount: 40, activityId }));
    expect(valueOf(await at.get(saleId!))).toMatchObject({ state: 'APPROVED', reference: 'at-10', activityId });

    const before = await traces();
    expect(await applied(day())).toMatchObject(sales.map((sale) => ({ outcome: 'unchanged', saleId: sale.saleId })));
    expect(await traces()).toEqual(before);
    expect(await applied([session(34, [item('mug')])])).toMatchObject([{ outcome: 'created', activityId }]);
  });

  it('changes exactly a price, an added and a dropped product, as its dry run has said', async () => {
    const [first, second] = await applied(day());
    const untouched = await stored(second!.saleId);
    const cheaper = item('10-0', { price: { amount: 450, currency: 'EUR' } });
    const file = [session(10, [cheaper, ...forty(10).slice(2), item('new')]), day()[2]!];
    const preview = await applied(file, { dryRun: true });
    expect(preview.map(({ outcome, changes }) => [outcome, changes])).toEqual([
      [
        'updated',
        [
          { field: 'price', skuId: '10-0', from: item('').price, to: cheaper.price },
          { field: 'skuId', skuId: '10-1', from: '10-1', to: null },
          { field: 'skuId', skuId: 'new', from: null, to: 'new' },
        ],
      ],
      ['unchanged', []],
    ]);
    expect(await applied(file)).toEqual(preview);
    expect((await stored(first!.saleId)).items.map(({ skuId }) => skuId)).toContain('new');
    expect(await stored(second!.saleId)).toEqual(untouched);
    expect(await applied(file)).toMatchObject([{ outcome: 'unchanged' }, { outcome: 'unchanged' }]);
  });

  it.each<[string, DeclaredSale, string]>([
    ['a bad item', session(14, [item('a', { quota: -1 })]), '/sales/1/terms/items/0/quota'],
    ['a repeated reference', session(10, [item('a')]), '/sales/1/reference'],
    ['an unknown source', session(14, [item('a')], { leftoversFrom: 'typo' }), '/sales/1/leftoversFrom'],
    [
      'another activity',
      session(20, [item('a')], { activity: { reference: 'other', title: 'Other' } }),
      '/sales/1/activity',
    ],
    [
      'a new title for its activity',
      session(20, [item('a')], { activity: { reference: 'daily', title: 'Renamed' } }),
      '/sales/1/activity/title',
    ],
  ])('changes nothing if it has %s', async (_, bad, path) => {
    await applied([session(20, [item('a')])]);
    const before = await traces();
    expect(await apply([session(10, [item('a')]), bad])).toMatchObject({ extra: { errors: [{ path }] } });
    expect(await traces()).toEqual(before);
  });

  it('creates one sale if two jobs send it at once, and never touches that of another merchant', async () => {
    const file = [session(10, [item('a')])];
    const both = (await Promise.all([applied(file), applied(file)])).flat();
    expect(both.map(({ outcome }) => outcome).toSorted()).toEqual(['created', 'unchanged']);
    expect(both[0]!.saleId).toBe(both[1]!.saleId);
    const [theirs] = await applied(file, { actor: await newJob() });
    expect(theirs!.outcome).toBe('created');
    expect(theirs!.activityId).not.toBe(both[0]!.activityId);
  });

  it('is refused once the merchant may no longer self-publish', async () => {
    await applied([session(10, [item('a')])]);
    await at.client.request('forbidSelfPublishing', callOf({ actor: operator, path: { merchantId: job.merchantId! } }));
    for (const sale of [session(10, [item('b')]), session(14, [item('a')])])
      expect(await apply([sale])).toMatchObject({ code: 'FORBIDDEN' });
  });

  it('leaves the quotas of an armed sale alone, and all of a cancelled one', async () => {
    const [armed, cancelled] = await applied([session(10, [item('a')]), session(14, [item('b')])]);
    await arm(armed!.saleId);
    valueOf(await at.move(cancelled!.saleId!, 'withdraw', operator));
    const edit = { quota: 99, title: 'Renamed' };
    expect(await applied([session(10, [item('a', edit)]), session(14, [item('b', edit)])])).toMatchObject([
      { changes: [{ field: 'title' }], quotas: [{ requested: 99, quota: 10, limitedBy: 'arming' }], units: 10 },
      { outcome: 'over', units: 10 },
    ]);
  });

  it('drops a product with entries or codes only if it is forced', async () => {
    const [goods, voucher] = [item('goods'), item('voucher', { kind: 'voucher' })];
    const [sale] = await applied([session(10, [item('a'), goods, voucher])]);
    const codes = [{ itemId: `${sale!.saleId}-3`, codes: 10 }];
    at.facts.set(sale!.saleId!, (one) => soundFacts(one, { stock: { ...soundFacts(one).stock!, codes } }));
    expect(await apply([session(10, [item('a'), goods])])).toMatchObject({ reason: 'codes-removed' });
    entries = 3;
    expect(await apply([session(10, [item('a'), voucher])])).toMatchObject({ reason: 'dropped-product-wanted' });
    expect(await applied([session(10, [item('a')])], { forceDrop: true })).toMatchObject([{ itemCount: 1 }]);
  });

  it('can fill an activity with 100 upcoming sessions, but no more', async () => {
    await applied(Array.from({ length: 100 }, (_, hour) => session(hour, [item('a')])));
    const errors = [{ path: '/sales/0/activity' }];
    expect(await apply([session(100, [item('a')])])).toMatchObject({ extra: { errors } });
  });

  it('links a session to the one whose leftovers it takes', async () => {
    const file = [session(14, [item('a')], { leftoversFrom: 'at-10' }), session(10, [item('a')])];
    const [taker, source] = await applied(file);
    expect((await stored(taker!.saleId)).leftoversFrom).toBe(source!.saleId);
    expect(await applied(file)).toMatchObject([{ outcome: 'unchanged' }, { outcome: 'unchanged' }]);
  });
});

describe('a counted stock', () => {
  const stock = (units: number) => ({ countedAt: new Date().toISOString(), items: [{ skuId: 'mug', units }] });
  const mugs = (hour: number, more?: Partial<DeclaredSale>) => session(hour, [item('mug')], more);

  async function end({ saleId }: Schema<'AppliedSale'>, units: number): Promise<void> {
    sold.set(saleId!, units);
    await arm(saleId);
    await database.query('UPDATE sale SET selling_ended_at = closes_at WHERE id = $1', [saleId]);
  }

  it('is never exceeded in ten nights, and its unsold units are offered again', async () => {
    const counted = stock(100);
    const nights: Schema<'AppliedSale'>[][] = [];
    const unitsOf = (sales: Schema<'AppliedSale'>[] = []): number => sales.reduce((sum, { units }) => sum + units, 0);
    let gone = 0;
    for (let night = 0; night < 10; night++) {
      // Yesterday's sessions have sold half of their units, and today's are scheduled or open.
      for (const sale of nights[night - 2] ?? []) {
        await end(sale, Math.ceil(sale.units / 2));
        gone += sold.get(sale.saleId!)!;
      }
      const file = [10, 14, 20].map((hour) => mugs(night * 24 + hour));
      const options = { stock: counted, nowMs: firstNightMs + (night - 1) * dayMs + 11 * hourMs };
      nights.push(await applied(file, options));
      expect(unitsOf(nights[night])).toBe(Math.min(30, 100 - gone - unitsOf(nights[night - 1])));
      expect(await applied(file, options)).toMatchObject(Array(3).fill({ outcome: 'unchanged' }));
    }
    expect(unitsOf(nights.flat())).toBeGreaterThan(100);
    expect(unitsOf(nights.at(-1))).toBeLessThan(30);
  });

  it('is shared by two files that are applied at once', async () => {
    const both = await Promise.all([10, 14].map((hour) => applied([mugs(hour)], { stock: stock(12) })));
    expect(new Set(both.flat().map(({ units }) => units))).toEqual(new Set([10, 2]));
  });

  it('does not offer leftovers that are on their way to another session', async () => {
    const options = { stock: stock(12), nowMs: firstNightMs + 15 * hourMs };
    await end((await applied([mugs(10)]))[0]!, 3);
    expect(await applied([mugs(20, { leftoversFrom: 'at-10' })], options)).toMatchObject([{ units: 2 }]);
    expect(await applied([mugs(34)], options)).toMatchObject([
      { quotas: [{ requested: 10, quota: 0, limitedBy: 'stock' }] },
    ]);
  });

  it('does not offer leftovers twice if their session ended before the count', async () => {
    const [first, second] = await applied([mugs(10), session(14, [item('pan')], { leftoversFrom: 'at-10' })]);
    await end(first!, 3);
    await end(second!, 0);
    const nowMs = firstNightMs + 26 * hourMs;
    const options = { stock: { ...stock(12), countedAt: new Date(nowMs).toISOString() }, nowMs };
    const file = [mugs(34, { leftoversFrom: 'at-14' })];
    expect(await applied(file, options)).toMatchObject([{ units: 5 }]);
    expect(await applied(file, options)).toMatchObject([{ outcome: 'unchanged' }]);
    expect(await applied([mugs(38)], options)).toMatchObject([{ units: 0 }]);
  });

  it("offers a cancelled session's units again, because it passes none on", async () => {
    const options = { stock: stock(12) };
    const file = [mugs(10), mugs(14, { leftoversFrom: 'at-10' })];
    const [first] = await applied(file, options);
    await arm(first!.saleId);
    valueOf(await at.move(first!.saleId!, 'withdraw', operator));
    expect(await applied(file, options)).toMatchObject([{ outcome: 'over' }, { units: 10 }]);
  });
});

describe('a pulled product', () => {
  const pull = (saleId: string | null) =>
    database.query(`UPDATE sale SET items = jsonb_set(items, '{0,pulled}', 'true') WHERE id = $1`, [saleId]);

  it('stays pulled when its file is applied again, with or without changes', async () => {
    const [{ saleId }] = (await applied([session(10, [item('mug')])])) as [Schema<'AppliedSale'>];
    await arm(saleId);
    await pull(saleId);
    expect(await applied([session(10, [item('mug')])])).toMatchObject([{ outcome: 'unchanged' }]);
    expect(await applied([session(10, [item('mug', { title: 'Blue mug' })])])).toMatchObject([{ outcome: 'updated' }]);
    expect((await stored(saleId)).items).toMatchObject([{ title: 'Blue mug', pulled: true }]);
  });

  it("is found in the merchant's other sessions that still offer its SKU", async () => {
    await applied([session(14, [item('mug')])], { actor: await newJob() });
    const lists = [['mug'], ['cup', 'mug'], ['cup'], ['mug'], ['mug']];
    const sales = await applied(
      lists.map((skus, n) =>
        session(
          4 * n,
          skus.map((sku) => item(sku)),
        ),
      ),
    );
    const [own, armed, , pulled, scheduled] = sales.map(({ saleId }) => saleId!) as [string, ...string[]];
    await arm(armed!);
    await pull(pulled!);
    const request = { saleId: own, itemIds: [`${own}-1`], nowMs: Date.now() };
    expect(valueOf(await at.client.request('find-other-sales', request))).toMatchObject([
      { id: armed, isArmed: true, itemIds: [`${armed}-2`] },
      { id: scheduled, isArmed: false, itemIds: [`${scheduled}-1`] },
    ]);
  });
});
