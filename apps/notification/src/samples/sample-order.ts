import { hash } from 'node:crypto';
import {
  chargesOf,
  orderMoneyOf,
  priceOf,
  sellerOf,
  taxedLines,
  taxOf,
  type OrderOffer,
  type Recipient,
  type SaleView,
  type ShopProfile,
} from '@floodgate/contracts';
import type { OfferedSale } from '../sale/offer.client.js';
import type { OrderUpdate } from '../templates/mail-texts.js';

/** What the samples need of a sale. A `SaleView` fits. */
export type SampledSale = Pick<SaleView, 'id' | 'title' | 'opensAt' | 'closesAt' | 'imageUrls' | 'shipping'> &
  Partial<Pick<SaleView, 'mode' | 'entriesCloseAt' | 'payment'>> & {
    items: Pick<
      SaleView['items'][number],
      'id' | 'title' | 'kind' | 'price' | 'taxRate' | 'imageUrl' | 'deliveryNote'
    >[];
  };

const euros = (amount: number) => ({ amount, currency: 'EUR' });

/** For a shop that has no sale yet. */
export const sampleSale: SampledSale = {
  id: 'Sample0000',
  title: 'Sample sale',
  opensAt: '2030-11-29T09:00:00.000Z',
  closesAt: '2030-11-29T21:00:00.000Z',
  shipping: { fee: euros(490), freeFrom: null, countries: null },
  items: [
    { id: 'Sample0000-1', title: 'Mug', kind: 'goods', price: euros(1_800), taxRate: 19, imageUrl: null },
    { id: 'Sample0000-2', title: 'Teapot', kind: 'goods', price: euros(4_900), taxRate: 19, imageUrl: null },
  ],
};

export const sampleRecipient: Recipient = {
  name: 'Alex Example',
  lines: ['Musterweg 9'],
  postalCode: '10115',
  city: 'Berlin',
  country: 'DE',
};

export interface SampleOrder {
  sale: OfferedSale & { offer: OrderOffer };
  unpaid: OrderUpdate;
  paid: OrderUpdate;
  /** One unit of the first item was refunded. */
  partRefunded: OrderUpdate;
  refunded: OrderUpdate;
}

const payWithinMs = 900_000;

/** An order of two units of the sale's first item, and one of its second. The functions of real orders compute its money. */
export function sampleOrder(sale: SampledSale, shop: ShopProfile | null): SampleOrder {
  const offer = sampleOffer(sale, shop);
  const { items, keptUnits, createdAtMs } = offer;
  const { shipping = null } = sale;
  const { amount, ...chargeAmounts } = priceOf({ shipping }, items);
  const charges = chargesOf(chargeAmounts);
  const rated = charges.map((charge) => ({ ...charge, taxRate: shipping?.taxRate ?? ('like-goods' as const) }));
  const lines = taxedLines({ items, charges: rated, shipping, country: null });
  const taxAfter = (...refunds: Parameters<typeof taxOf>[0]['refunds']) =>
    taxOf({ lines, taken: amount, surplus: 0, refunds });
  const unpaid: OrderUpdate = {
    rid: `${sale.id}.${hash('sha256', sale.id, 'base64url').slice(0, 22)}`,
    accountId: 'sample',
    version: 1,
    state: 'ORDERED',
    reason: null,
    amount,
    charges,
    currency: sale.items[0]!.price.currency,
    payByMs: createdAtMs + payWithinMs,
    updatedAtMs: createdAtMs,
    items: [...keptUnits],
    number: 1,
  };
  const payment = { taken: amount, returned: 0, waiting: 0, plainRefunds: 0 };
  const money = orderMoneyOf({ price: amount, charges, payment });
  const paid: OrderUpdate = { ...unpaid, state: 'PAID', payByMs: null, money, tax: taxAfter() };
  const part = { id: 'sample', amount: items[0]!.price, items: [{ itemId: items[0]!.itemId, quantity: 1 }] };
  const goods = sale.items
    .slice(0, 2)
    .map(({ id, title, deliveryNote }) => ({ itemId: id, title, deliveryNote, quota: 0 }));
  return {
    sale: { saleId: sale.id, title: sale.title, goods, offer },
    unpaid,
    paid,
    partRefunded: { ...paid, part, returned: part.amount, tax: taxAfter({ amount: part.amount, lines: part.items }) },
    refunded: { ...paid, state: 'RELEASED', paidBack: true, tax: taxAfter({ amount, lines: [] }) },
  };
}

function sampleOffer(sale: SampledSale, shop: ShopProfile | null): OrderOffer {
  const items = sale.items.slice(0, 2).map(({ id, title, imageUrl, kind, price, taxRate = null }, at) => ({
    itemId: id,
    quantity: at === 0 ? 2 : 1,
    title,
    imageUrl,
    kind,
    price: price.amount,
    taxRate,
  }));
  return {
    saleTitle: sale.title,
    items,
    keptUnits: items.map(({ itemId, quantity }) => ({ itemId, quantity })),
    isPickup: false,
    seller: shop && sellerOf(shop),
    terms: shop?.termsUrl ? { url: shop.termsUrl, version: shop.termsVersion } : null,
    createdAtMs: Date.parse(sale.opensAt),
  };
}
