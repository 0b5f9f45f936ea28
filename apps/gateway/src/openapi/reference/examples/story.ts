// Every example follows one story: Northside Sneakers drops the Aurora Runner at 10:00, and Ada buys a pair in size 42.

export const walkthrough = `## Try the examples

The examples follow one story: Northside Sneakers drops the Aurora Runner, and Ada buys a pair in size 42. To reach a paid
order on a development platform, paste them in this order, replacing the IDs, tokens and dates with your own.

1. **Get three tokens** from \`loginDeveloper\`, for different accounts with the roles \`buyer\`, \`merchant\` and \`approver\`.
2. **Create the sale** as the merchant with \`createSale\`. Set \`opensAt\` to now and \`closesAt\` to an hour from now. For a
   first-come sale, add \`"firstCome": true\`. The response has the IDs of the sale and its items.
3. **Open it** with \`submitSale\` as the merchant and \`approveSale\` as the approver. Poll \`getSaleStock\` until it is \`OPEN\`.
4. **Get a pair** as the buyer. Either way, \`reservationId\` is the order's ID.
   - In a queue, call \`putQueueEntry\` and poll \`getQueueEntry\` until it is \`ORDERED\`.
   - In a first-come sale, call \`createEntryToken\` and \`createReservation\`, and poll \`getReservation\` until it is \`ORDERED\`.
5. **Check out** with \`setRecipient\` and \`startPayment\`. Open \`redirectUrl\`, pay at the sandbox, and poll \`getOrder\` until
   it is \`PAID\`.`;

/** A time on the day of the drop, such as `10:00:00`. */
export const at = (time: string): string => `2030-11-27T${time}.000Z`;
export const eur = (amount: number) => ({ amount, currency: 'EUR' });
export const pageOf = (item: unknown) => ({ items: [item], nextCursor: null });

export const merchantId = 'northside';
export const accountId = 'ada@example.com';
export const staffEmail = 'kim@northside.example';
export const activityId = 'Dq7nW2xKpL';
export const saleId = '5Fq';
export const itemId = '5Fq-1';
export const orderId = '5Fq.dM3kT8vRzYw1LhQ0c2bXoA';
export const shopOrderNumber = 'NS-10482';
export const partnerOrderId = 'LM-77301';
export const paymentId = '7b1e4c52-9a0d-4f36-8c71-2d5e6f80a913';
export const exportId = 'c41d9e07-63b8-4a25-b0f4-8e17a2d95c60';
export const reviewId = 'f09a7c31-5e42-4d8b-a6c9-13b7d0e4258f';
export const keyId = 'key-4hT9wQ2mXc7L';
export const pseudonym = '8c1f5a7e02d94b63a1e07c5f9b3d2846';
export const entryToken = 'et1.NUZxLmFkYS4xNzk1NzczNzIw.Zk3vQ8nR1sYb6TqW0mLx4A';
export const receipt = 'rc1.NUZxLjMxNy4xNzk1NzczNjAx.Hn5cV2pK9dEw7JrU3gBt0Q';

export const title = 'Aurora Runner launch';
export const price = eur(18_000);
export const onePair = [{ itemId, quantity: 1 }];
export const opensAt = at('10:00:00');
export const closesAt = at('11:00:00');
export const orderedAt = at('10:00:02');
export const paidAt = at('10:02:41');
export const payBy = at('10:10:02');

export const shop = {
  name: 'Northside Sneakers',
  legalName: 'Northside Sneakers GmbH',
  address: ['Hafenstraße 12', '20359 Hamburg'],
};
export const address = {
  name: 'Ada Lindner',
  lines: ['Lindenstraße 14'],
  postalCode: '10969',
  city: 'Berlin',
  country: 'DE',
};
export const pair = { itemId, skuId: 'AURORA-42', title: 'Aurora Runner (42)' };
/** Ada also has a voucher from one of the shop's earlier sales. */
export const voucher = {
  saleId: '5Fp',
  orderId: '5Fp.Rk2vN8cWq4ZtL7xBm0JsEw',
  itemId: '5Fp-1',
  skuId: 'CARE-CLEAN',
  title: 'Sneaker cleaning',
  code: 'CARE-7KQ4-M2XD',
};
export const pictureFile = { title: "A file's bytes, in curl's notation", request: '@aurora-runner.jpg' };

export const order = {
  id: orderId,
  reservationId: orderId,
  saleId,
  items: [{ ...pair, options: [{ name: 'Size', value: '42' }], quantity: 1, price }],
  amount: price,
  state: 'PAID',
  reason: null,
  payBy: null,
  createdAt: orderedAt,
  updatedAt: paidAt,
};

/** The order as the shop sees it. */
export const orderDocument = {
  ...order,
  accountId,
  sale: { id: saleId, title, merchantId },
  number: 317,
  version: 3,
  reservedAt: orderedAt,
  paidAt,
  refunding: false,
  recipient: address,
  payments: [
    {
      id: paymentId,
      provider: 'sandbox',
      amount: price,
      state: 'CAPTURED',
      pays: true,
      createdAt: at('10:01:30'),
      updatedAt: paidAt,
    },
  ],
  money: {
    items: price,
    charges: [],
    price,
    discount: eur(0),
    surplus: eur(0),
    taken: price,
    returned: eur(0),
    waiting: eur(0),
    refunded: eur(0),
    kept: price,
    left: price,
  },
  refunds: [],
};

/** By the parameter's name in the document's `components`. */
export const parameterExamples: Readonly<Record<string, string>> = {
  SaleId: saleId,
  AdminSaleId: saleId,
  ActivityId: activityId,
  ItemId: itemId,
  SkuId: pair.skuId,
  AccountId: accountId,
  StaffEmail: staffEmail,
  OrderId: orderId,
  ReservationId: orderId,
  ShopOrderNumber: shopOrderNumber,
  OpenPaymentId: paymentId,
  PaymentId: paymentId,
  Provider: 'sandbox',
  PartnerName: 'live-mall',
  PartnerOrderId: partnerOrderId,
  ExclusionId: '3d6f0b82-7c15-4e9a-b240-5a8e1c97f3d6',
  DeadLetterId: 'a58c2e19-04d7-4b63-9f1e-6c3b7d20e845',
  SwitchName: 'limits.ip.requests-per-minute',
  ChannelName: 'on-call',
  ExportId: exportId,
  ReviewId: reviewId,
  ApiKeyId: keyId,
  WebhookName: 'warehouse',
  RafflePage: '1',
  RaffleWinnersPage: '1',
  ReminderToken: 'Vb7nK2xQ9mTz4LcW1sHd8A',
};
