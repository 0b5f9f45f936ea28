import type { Examples } from './example.js';
import {
  activityId,
  at,
  closesAt,
  itemId,
  merchantId,
  opensAt,
  pageOf,
  pair,
  price,
  saleId,
  shop,
  title,
} from './story.js';

const terms = {
  title,
  mode: 'race',
  opensAt,
  closesAt,
  paymentWindowSeconds: 600,
  winnersWindowSeconds: 43_200,
  limits: { unpaidReservations: 3 },
  challenge: 'none',
  recipient: 'address',
};
const sizes = ['42', '43'].map((size) => ({
  skuId: `AURORA-${size}`,
  product: 'Aurora Runner',
  options: [{ name: 'Size', value: size }],
  kind: 'goods',
  price,
  quota: 250,
}));
const items = sizes.map((size, index) => ({
  id: `${saleId}-${index + 1}`,
  title: `${size.product} (${size.options[0]!.value})`,
  ...size,
  imageUrl: null,
  listPrice: null,
  perAccount: null,
  productLimit: 1,
}));

// Without the bot check, so that readers can try the examples with curl.
const input = { title, opensAt, closesAt, challenge: 'none', items: sizes };
const draft = {
  id: saleId,
  state: 'DRAFT',
  version: 1,
  merchantId,
  ...terms,
  afterDecline: 'retry',
  items,
  submittedBy: null,
  approvedBy: null,
  createdAt: at('08:00:00'),
  updatedAt: at('08:00:00'),
  armError: null,
  rejectionReason: null,
};
const submitted = { ...draft, state: 'SUBMITTED', version: 2, submittedBy: merchantId, updatedAt: at('08:05:00') };
const approved = { ...submitted, state: 'APPROVED', version: 3, updatedAt: at('08:20:00') };
const stock = { remaining: 112, unpaid: 138 };

export const saleExamples: Examples = {
  applySales: {
    request: {
      sales: [
        {
          reference: 'daily-2030-11-27-10',
          activity: { reference: 'daily', title: 'Daily deals' },
          terms: { title, opensAt, closesAt, items: sizes },
        },
      ],
      stock: { countedAt: at('03:00:00'), items: [{ skuId: 'AURORA-42', units: 200 }] },
    },
    response: {
      sales: [
        {
          reference: 'daily-2030-11-27-10',
          outcome: 'created',
          saleId,
          activityId,
          opensAt,
          itemCount: 2,
          units: 450,
          changes: [],
          more: 0,
          quotas: [{ skuId: 'AURORA-42', requested: 250, quota: 200, limitedBy: 'stock' }],
          warnings: [],
        },
      ],
    },
  },
  createSale: { request: input, response: draft },
  submitSale: { response: { ...submitted, warnings: [] } },
  approveSale: { response: { ...approved, approvedBy: 'grace' } },

  getTime: { response: { now: at('09:58:30') } },
  listSales: {
    response: pageOf({ id: saleId, state: 'OPEN', merchantId, shop, ...terms, priceFrom: price, soldOut: false }),
  },
  getSale: {
    response: {
      id: saleId,
      state: 'OPEN',
      shop,
      ...terms,
      items: items.map((item) => ({ ...item, ...stock, soldOut: false })),
      asOf: at('10:00:01'),
    },
  },
  getSaleDescription: { response: { id: saleId, merchantId, shop, ...terms, payment: 'online', items } },
  getSaleStock: {
    response: {
      id: saleId,
      state: 'OPEN',
      opensAt,
      closesAt,
      queue: {
        drawAt: at('09:59:00'),
        isDrawn: true,
        waiting: 1_564,
        items: items.map(({ id }) => ({ itemId: id, waiting: 782, servedUpToRank: 276 })),
      },
      lookAgainMs: 2_000,
      items: items.map(({ id }) => ({ id, ...stock })),
    },
  },
  getChannel: {
    response: {
      id: activityId,
      title: 'Daily deals',
      linkedSaleId: saleId,
      current: {
        ...{ id: saleId, title, state: 'OPEN', opensAt, closesAt, soldOut: false, percentSold: 55, productCount: 1 },
        products: [
          {
            ...{ itemId, skuId: pair.skuId, title: 'Aurora Runner', imageUrl: null, price, listPrice: null },
            ...{ soldOut: false, percentSold: 55 },
          },
        ],
      },
      next: [],
      changesAt: closesAt,
    },
  },
  getPrices: {
    parameters: { PricesOf: merchantId, SkuIds: [pair.skuId] },
    response: {
      items: [
        {
          skuId: pair.skuId,
          offer: { saleId, itemId, price, listPrice: null, until: closesAt },
          soldOut: false,
          next: null,
        },
      ],
    },
  },
};
