import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { ResponseOf } from '@floodgate/contracts';
import { Database, Jobs } from '@floodgate/platform';
import { callOf, neverStopping } from '@floodgate/platform/testing';
import { NewSaleController } from '../../new-sale/new-sale.controller.js';
import { fromNow, merchant, minuteMs, PromotionFixture } from '../../support/promotion-fixture.js';
import { saleInput } from '../../support/sale-samples.js';
import { SaleWords } from '../search/sale-words.store.js';
import { CopyController } from './copy.controller.js';

let at: PromotionFixture;
beforeAll(async () => {
  at = await PromotionFixture.start();
});
afterAll(() => at?.service.stop());

const colleague = { ...merchant, accountId: 'colleague', merchantId: merchant.accountId };
const stranger = { accountId: 'merchant-2', roles: ['merchant'] };
const create = (key: string, input: unknown = saleInput(), actor = merchant) =>
  at.client.request('create-sale', { actor, input, key });
const idOf = (response: ResponseOf<'create-sale'>): string => {
  if (!response.ok) throw new Error(JSON.stringify(response));
  return response.value.id;
};

describe('a request with an idempotency key', () => {
  it('makes one sale, also if it is sent several times at once', async () => {
    const responses = await Promise.all([create('a'), create('a'), create('a')]);
    expect(new Set(responses.map(idOf)).size).toBe(1);
    expect(responses.filter((response) => response.ok && response.value.replayed)).toHaveLength(2);
  });

  it('makes another sale with another key, or for another account', async () => {
    const ids = [await create('b'), await create('c'), await create('b', saleInput(), colleague)].map(idOf);
    expect(new Set(ids).size).toBe(3);
  });

  it('is refused if the key belongs to another sale', async () => {
    idOf(await create('d'));
    expect(await create('d', saleInput({ title: 'Other' }))).toMatchObject({ code: 'IDEMPOTENCY_KEY_REUSED' });
  });
});

describe('a copy of a sale', () => {
  const times = { opensAt: '2090-01-01T00:00:00.000Z', closesAt: '2090-01-02T00:00:00.000Z' };
  const copy = (saleId: string, actor = merchant, change = {}) =>
    at.client.request('copy-sale', { actor, saleId, ...times, ...change });
  const [first] = saleInput().items;
  const itemsOf = (length: number) =>
    Array.from({ length }, (_, number) => ({ ...first!, skuId: `sku-${number}`, moreImageUrls: ['/a.webp'] }));

  it('is a draft that differs only in its times', async () => {
    const original = await at.armed({
      items: itemsOf(3),
      description: 'Each week',
      limits: { perAccount: 3 },
      afterDecline: 'retry',
      recipient: 'address',
    });
    const copied = await copy(original.id, merchant, { units: 'planned' });
    const made = await at.get(idOf(copied), merchant);
    const own = (sale: object) => ({
      ...sale,
      id: '',
      version: 0,
      state: '',
      createdAt: '',
      updatedAt: '',
      submittedBy: null,
      approvedBy: null,
    });
    expect(made.ok && made.value.state).toBe('DRAFT');
    expect(made.ok && own({ ...made.value, items: made.value.items.map((item) => ({ ...item, id: '' })) })).toEqual(
      own({ ...original, ...times, canSell: false, items: original.items.map((item) => ({ ...item, id: '' })) }),
    );
  });

  // It calls the controllers, because a request's deadline would test the speed of the machine.
  it('keeps all of 2,000 items', async () => {
    const input = saleInput({ items: itemsOf(2_000) });
    const saleId = idOf(await at.service.get(NewSaleController).create({ actor: merchant, input }));
    const copied = await at.service.get(CopyController).copy({ actor: merchant, saleId, ...times });
    expect(copied).toMatchObject({ value: { items: input.items } });
  });

  it('cannot start from what was left once the records are purged', async () => {
    const { id } = await at.draft();
    expect(await copy(id, merchant, { units: 'left' })).toMatchObject({ ok: true });
    await at.service.get(Database).query('UPDATE sale SET purged_at = now() WHERE id = $1', [id]);
    expect(await copy(id, merchant, { units: 'left' })).toMatchObject({
      code: 'INVALID_REQUEST',
      reason: 'units-purged',
    });
  });

  it('has units that other merchants cannot read', async () => {
    const path = { id: idOf(await copy((await at.draft()).id)) };
    expect(await at.client.request('getSaleUnits', callOf({ actor: stranger, path }))).toMatchObject({
      code: 'NOT_FOUND',
    });
  });

  it('warns about uploaded accounts, which it does not have', async () => {
    const { id } = await at.draft({ audience: { accounts: ['ann'] } });
    await at.client.request('add-audience', { actor: merchant, saleId: id, accounts: ['bob', 'eve'] });
    expect(await copy(id)).toMatchObject({
      value: {
        audience: { accounts: ['ann'] },
        warnings: [{ check: 'lost-data', detail: expect.stringContaining('2 uploaded') }],
      },
    });
  });

  it('is refused to other merchants, and with times that do not fit', async () => {
    const { id } = await at.draft();
    expect(await copy(id, stranger)).toMatchObject({ code: 'NOT_FOUND' });
    expect(await copy(id, merchant, { closesAt: times.opensAt })).toMatchObject({
      code: 'INVALID_REQUEST',
      extra: { errors: [{ path: '/closesAt' }] },
    });
  });
});

describe('a search', () => {
  const search = async (text: string, merchantId: string | null = null) =>
    (await at.client.request('search-sales', { text, merchantId })).saleIds;
  const [item] = saleInput().items;

  it('finds public sales by their texts and SKUs, and drafts not', async () => {
    const items = [{ ...item!, skuId: 'ART-77', title: 'Crème mug, blue' }];
    const opensAt = fromNow(60 * minuteMs);
    const { id } = await at.approved({ title: 'Zwölf Lichter', items, opensAt, closesAt: fromNow(120 * minuteMs) });
    await at.submitted({ title: 'Zwölf Lichter' });
    for (const text of ['zwolf', 'blue mug', 'creme', 'art-77', 'LICHT'])
      expect([text, await search(text)]).toEqual([text, [id]]);
    expect(await search('zwolf', 'another-shop')).toEqual([]);
    expect(await search("x'); DROP TABLE sale; --")).toEqual([]);
  });

  it('finds sales that an older version has stored', async () => {
    const { id } = await at.approved({
      title: 'Vorher',
      opensAt: fromNow(60 * minuteMs),
      closesAt: fromNow(120 * minuteMs),
    });
    await at.service.get(Jobs).stop('index-sales');
    await at.service.get(Database).query('DELETE FROM sale_words WHERE sale_id = $1', [id]);
    expect(await search('vorher')).toEqual([]);
    await at.service.get(SaleWords).index(neverStopping);
    expect(await search('vorher')).toEqual([id]);
  });
});
