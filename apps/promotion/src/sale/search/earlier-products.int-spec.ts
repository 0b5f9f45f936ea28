import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { accept, type Actor, type SaleView } from '@floodgate/contracts';
import { Database, type RequestClient } from '@floodgate/platform';
import { beforeMigration, callOf } from '@floodgate/platform/testing';
import { itemCounts } from '../../migrations/1799415000001-item-counts.migration.js';
import { migrations } from '../../migrations/migrations.js';
import { merchant, operator, PromotionFixture } from '../../support/promotion-fixture.js';
import { saleInput } from '../../support/sale-samples.js';
import { SaleStore } from '../sale.store.js';

let at: PromotionFixture;
let client: RequestClient;
beforeAll(async () => {
  at = await PromotionFixture.start();
  client = at.client;
});
afterAll(() => at.service.stop());

describe('the products of earlier sales', () => {
  const own: Actor = { accountId: 'reuser', roles: ['merchant'] };
  const price = (amount: number) => ({ amount, currency: 'GBP' });
  const shoe = (amount: number) =>
    ['41', '42'].map((value) => ({
      skuId: `TR-${value}`,
      title: `Trail Runner (${value})`,
      product: 'Trail Runner',
      options: [{ name: 'Size', value }],
      price: price(amount),
      quota: 5,
      kind: 'goods' as const,
    }));
  const card = { skuId: 'GIFT', title: '礼品卡', price: price(500), quota: 1, kind: 'voucher' as const };
  const find = async (actor: Actor, search: string, kind: 'goods' | null = null) => {
    const found = await client.request('listEarlierProducts', callOf({ actor, nowMs: 0, query: { search, kind } }));
    return found.ok
      ? found.value.items.map(({ name, variants }) => [name, ...variants.map((one) => one.price.amount)])
      : found.code;
  };
  const draft = async (actor: Actor, items: ReturnType<typeof saleInput>['items']): Promise<SaleView> => {
    const made = await client.request('create-sale', {
      actor,
      input: saleInput({ merchantId: actor.accountId, items }),
    });
    if (!made.ok) throw new Error(made.detail);
    return made.value;
  };
  beforeAll(async () => {
    for (const items of [[...shoe(9_900), card], shoe(8_900)]) await draft(own, items);
  });

  it('are found once each, as their newest sale has them, by parts of titles and SKUs', async () => {
    const newest = ['Trail Runner', 8_900, 8_900];
    expect(await find(own, '')).toEqual([newest, ['礼品卡', 500]]);
    expect(await find(own, 'RUN tr-42')).toEqual([newest]);
    expect([await find(own, '品'), await find(own, '品', 'goods')]).toEqual([[['礼品卡', 500]], []]);
  });

  it('are searched for % and _ as for any other character', async () => {
    expect([await find(own, '%'), await find(own, 'tr_42')]).toEqual([[], []]);
  });

  it('follow the changes of a draft, and its deletion', async () => {
    const editor: Actor = { accountId: 'editor', roles: ['merchant'] };
    await draft(editor, shoe(9_900));
    const { id } = await draft(editor, shoe(8_900));
    const patch = { items: [{ ...card, title: 'Ёлочный ШАР', kind: 'goods' as const }] };
    expect(await client.request('update-sale', { actor: editor, saleId: id, patch, nowMs: Date.now() })).toMatchObject({
      ok: true,
    });
    const older = ['Trail Runner', 9_900, 9_900];
    expect(await find(editor, '')).toEqual([['Ёлочный ШАР', 500], older]);
    expect(await find(editor, 'ёлочный шар')).toHaveLength(1);
    await at.service.get(SaleStore).delete(id, editor.accountId, () => accept(null));
    expect(await find(editor, '')).toEqual([older]);
  });

  it('stop at the newest ten, however often one of them was sold', async () => {
    const regular: Actor = { accountId: 'regular', roles: ['merchant'] };
    const mugs = Array.from({ length: 12 }, (_, nth) => ({ ...card, skuId: `mug-${nth}`, title: `Mug ${nth}` }));
    for (const items of [mugs, [card], [card]]) await draft(regular, items);
    expect(await find(regular, '')).toEqual([card, ...mugs.slice(0, 9)].map(({ title }) => [title, 500]));
  });

  it('are indexed and counted for stored sales as for new ones', async () => {
    const items = [...shoe(9_900), card, { ...card, skuId: 'ÄΣ-１', title: "Anna's GRÜNER Tee \\ ＸＬ" }];
    const { id } = await draft({ accountId: 'upgraded', roles: ['merchant'] }, items);
    const present = at.service.get(Database);
    const indexOf = (database: Database) =>
      database.query(
        'SELECT p.*, item_counts FROM sale_product p JOIN sale ON id = sale_id WHERE id = $1 ORDER BY item',
        [id],
      );
    await beforeMigration(itemCounts, { migrations, present }, async (earlier) => {
      await earlier.copy(['sale'], 'id = $1', [id]);
      await earlier.upgrade();
      expect(await indexOf(earlier.database)).toEqual(await indexOf(present));
    });
    expect(await indexOf(present)).toHaveLength(3);
  });

  it('are found only by their merchant', async () => {
    await draft(merchant, [card]);
    expect([await find(merchant, 'Trail Runner'), await find(operator, '')]).toEqual([[], 'FORBIDDEN']);
  });

  it('count with all their variants as one in a brief list', async () => {
    const page = await client.request(
      'listAdminSales',
      callOf({ actor: own, nowMs: 0, query: { limit: 9, brief: true } }),
    );
    expect(page).toMatchObject({ value: { items: [{ productCount: 1 }, { itemCount: 3, productCount: 2 }] } });
  });
});
