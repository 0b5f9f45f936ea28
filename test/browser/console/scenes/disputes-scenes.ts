import type { Scenes } from '../scene.js';
import { orderOf, pageOf, sales } from './orders-scenes.js';

type Order = ReturnType<typeof orderOf>;

const disputed = orderOf(1, { hold: 'dispute' });
const withChargeback = (number: number, dispute: 'lost' | 'won', amount: number, more: Partial<Order>): Order => {
  const order = orderOf(number, more);
  const { payments, money, updatedAt: at } = order;
  const payment = { ...payments[0]!, dispute };
  const euros = (minorUnits: number) => ({ ...order.amount, amount: minorUnits });
  const chargeback = {
    id: payment.id,
    paymentId: payment.id,
    items: null,
    reason: 'charged back by the bank',
    chargeback: true,
  };
  const reversal = dispute === 'won' && { reversal: { amount: order.amount, at: new Date().toISOString() } };
  const kept = euros(order.amount.amount - amount);
  return {
    ...order,
    payments: [payment],
    refunds: [{ ...chargeback, amount: euros(amount), createdAt: at, madeAt: at, ...reversal }],
    money: { ...money, returned: euros(amount), refunded: euros(amount), kept, left: kept },
  };
};
const lost = withChargeback(4, 'lost', 4_850, { hold: 'dispute' });
const reversed = withChargeback(6, 'won', 0, {
  state: 'RELEASED',
  reason: 'cancelled-by-buyer',
  cause: 'refunded-at-provider',
});
const merchant = {
  roles: ['merchant'],
  answers: {
    'GET /v1/admin/orders': pageOf([disputed, orderOf(2)]),
    'GET /v1/admin/sales': sales,
    'GET /v1/admin/shop': { name: 'Ann’s Kitchen' },
    [`GET /v1/admin/orders/${disputed.id}`]: disputed,
    [`GET /v1/admin/orders/${lost.id}`]: lost,
    [`GET /v1/admin/orders/${reversed.id}`]: reversed,
  },
};

export const scenes: Scenes = {
  order: { ...merchant, at: `#/orders/${disputed.id}`, shows: '.order .hold-warning' },
  shipping: {
    ...merchant,
    at: `#/orders/${disputed.id}`,
    act: (page) => page.locator('.order > .row button').first().click(),
    shows: 'dialog [name=hasLeft]:invalid',
  },
  lost: { ...merchant, at: `#/orders/${lost.id}`, shows: '.order .hold-warning' },
  reversed: { ...merchant, at: `#/orders/${reversed.id}`, shows: '.order .reversal' },
  slips: { ...merchant, at: '#/orders/slips', shows: '.slip .hold-warning' },
};
