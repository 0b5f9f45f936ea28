import { orderNumber, type Schemas } from '@floodgate/client';
import type { Pair } from './reason-table.js';

type Spared = Schemas['SparedOrder'];

const causes: Record<Spared['cause'], Pair> = {
  released: ['it has been cleared to ship.', '该订单已放行。'],
  shipped: ['it has been shipped or picked up.', '该订单已寄出或已取走。'],
  redeemed: [
    'a voucher in it has been redeemed. Open the order to refund its other items.',
    '其中有兑换券已使用。请打开订单，为其余商品单独退款。',
  ],
  disputed: ['its payment is disputed.', '该订单的付款存在争议。'],
  ended: ['it has already been refunded or cancelled.', '该订单已退款或已取消。'],
};

/** Why settling a household leaves this order as it is. */
export const sparedText = ({ orderId, cause }: Spared): Pair => [
  `Order ${orderNumber(orderId)} can’t be refunded here, because ${causes[cause][0]}`,
  `订单 ${orderNumber(orderId)} 无法在此退款：${causes[cause][1]}`,
];
