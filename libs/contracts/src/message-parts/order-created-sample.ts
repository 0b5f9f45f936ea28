import type { MessageBody } from '../messages.js';

/** A message like those that the order service sends about new orders. Services run their code with it before the first real one comes. */
export const orderCreatedSample: MessageBody<'order.created'> = {
  saleId: 'WarmUp',
  orders: Array.from({ length: 20 }, (_, at) => ({
    rid: `WarmUp.${at}`,
    accountId: `buyer-${at}`,
    version: 1,
    state: 'ORDERED',
    reason: null,
    amount: 100,
    currency: 'GBP',
    payByMs: 1,
    updatedAtMs: 1,
    items: [{ itemId: 'WarmUp-1', quantity: 1 }],
    number: at + 1,
  })),
};
