import type { OrderDocumentView, OrderEvent } from '@floodgate/contracts';

/** What a message about a paid order says of it. */
export const eventOf = (order: OrderDocumentView): OrderEvent => ({
  rid: order.id,
  accountId: order.accountId,
  version: order.version,
  state: order.state,
  reason: order.reason,
  amount: order.amount.amount,
  ...chargesOf(order.money),
  ...(order.shipping && { shipping: order.shipping.amount }),
  currency: order.amount.currency,
  payByMs: null,
  updatedAtMs: Date.parse(order.updatedAt),
  items: order.items.map(({ itemId, quantity }) => ({ itemId, quantity })),
  number: order.number,
  reference: order.reference,
  shopOrderNumber: order.shopOrderNumber,
});

const chargesOf = ({ charges }: OrderDocumentView['money']): Pick<OrderEvent, 'charges'> =>
  charges.length > 0 ? { charges: charges.map(({ kind, amount }) => ({ kind, amount: amount.amount })) } : {};
