import type { Schemas } from '../types.js';

export type SaleDescription = Schemas['SaleDescription'];
type Item = SaleDescription['items'][number];

/** What differs from the sample sale. An item needs only its `id`. */
export type SaleOverrides = Partial<Omit<SaleDescription, 'items'>> & { items?: (Partial<Item> & { id: string })[] };

export const inSeconds = (seconds: number, nowMs = Date.now()): string =>
  new Date(nowMs + seconds * 1_000).toISOString();

/** An open sale of one shoe in three sizes. */
export function sampleSale({ items, ...overrides }: SaleOverrides = {}, nowMs = Date.now()): SaleDescription {
  const sizes = ['41', '42', '43'].map((id) => ({
    id,
    title: `Trail Runner, size ${id}`,
    product: 'trail-runner',
    options: [{ name: 'Size', value: id }],
  }));
  if (items?.length === 0) throw new RangeError('A sale needs at least one item.');
  // The copy keeps controls from changing the caller's objects.
  return JSON.parse(
    JSON.stringify({
      id: 'S1',
      title: 'Trail Runner drop',
      merchantId: 'sample-shop',
      mode: 'race',
      opensAt: inSeconds(-60, nowMs),
      closesAt: inSeconds(86_400, nowMs),
      paymentWindowSeconds: 600,
      limits: { perAccount: 2 },
      challenge: 'none',
      ...overrides,
      items: (items ?? sizes).map(withDefaults),
    } satisfies SaleDescription),
  ) as SaleDescription;
}

const withDefaults = (item: Partial<Item> & { id: string }): Item => ({
  skuId: `sku-${item.id}`,
  title: item.id,
  imageUrl: null,
  kind: 'goods',
  price: { amount: 12_000, currency: 'EUR' },
  listPrice: null,
  quota: 5,
  perAccount: null,
  ...item,
});
