import { randomBytes, randomUUID } from 'node:crypto';

import type { MessageBody, Reservation, SaleDocument } from '@floodgate/contracts';
import { chunks } from '../../../../apps/order/src/common/chunks.js';

const saleId = 'LargeSale1';
const itemId = 'LargeSale1-1';
const dayMs = 86_400_000;
/** As seckill sends them in a rush. */
const reservationsOfMessage = 256;

/** A sale of one item, with one unit for each buyer, that does not sell out. */
export const largeSale = (lanes: number): SaleDocument => ({
  saleId,
  version: 1,
  state: 'APPROVED',
  title: 'Bench',
  merchantId: 'bench',
  mode: 'race',
  opensAtMs: Date.now(),
  closesAtMs: Date.now() + dayMs,
  paymentWindowMs: dayMs,
  latePayment: 'refund',
  limits: { perAccount: 1, perIp: null },
  challenge: 'none',
  currency: 'GBP',
  ridSecret: randomBytes(32).toString('hex'),
  lanes,
  personRule: 'mailbox',
  items: [
    {
      itemId,
      skuId: 'bench',
      title: 'Measured',
      imageUrl: null,
      kind: 'goods',
      price: 100,
      listPrice: null,
      quota: 10_000_000,
      perAccount: null,
    },
  ],
});

/** Messages with `count` reservations that follow `earlier` ones. The lanes take turns. Ids are random, as real ones are. */
export function messagesOf({ lanes }: SaleDocument, earlier: number, count: number): MessageBody<'place-order'>[] {
  const all = Array.from({ length: count }, (_, nth): Reservation => ({
    rid: `${saleId}.${randomBytes(16).toString('base64url')}`,
    accountId: randomUUID(),
    ipHash: '',
    items: [{ itemId, quantity: 1 }],
    number: earlier + nth + 1,
    reservedAtMs: Date.now(),
  }));
  return chunks(all, lanes * reservationsOfMessage).flatMap((turn) =>
    [...Map.groupBy(turn, ({ number }) => number % lanes)].map(([lane, reservations]) => ({
      saleId,
      lane,
      epoch: 1,
      reservations,
    })),
  );
}
