import { textTable } from '../texts/translation.js';
import type { Schemas } from '../types.js';
import type { OrderStatus } from './order-status.js';

/** The texts below the title of an order that need more facts than a reservation has. */
interface OrderTexts {
  hints: Partial<Record<OrderStatus, string>>;
  /** These say more than the order's reason. */
  causes: Partial<Record<string, string>>;
  collectBy: (time: string) => string;
  place: (note: string) => string;
  collectedAt: (time: string) => string;
  /** `step`: only for a parcel that is further than the others. */
  tracking: (carrierAndNumber: string, step: string | null) => string;
  parcels: Record<Schemas['Parcel']['state'], string>;
  preparing: string;
  codesFollow: string;
  /** The sale was withdrawn after the delivery. */
  kept: string;
}

const english: OrderTexts = {
  hints: {
    closing: 'The time to pay is up. If you just paid, this page will update shortly.',
    'address-missing': "There's nothing more to pay.",
  },
  causes: {
    'cancelled-by-staff': 'The shop cancelled this order.',
    'buyer-excluded':
      "The shop excluded your account from this sale and cancelled this order. If that's a mistake, please contact the shop.",
    'cancelled-by-partner': 'The seller cancelled this order.',
    'price-changed': "The price has changed, so nothing was ordered. You won't be charged.",
    'processing-failed': "We couldn't place this order because of a technical problem. You won't be charged.",
    'not-collected': "This order wasn't picked up in time.",
    'product-pulled': 'The shop has taken an item in this order off sale, so the order was cancelled.',
    'units-missing': 'Some items were unavailable at pickup. We moved the rest to a new order.',
    'codes-missing': 'We ran out of voucher codes.',
    'refunded-by-staff': 'The shop refunded this order.',
    'refunded-by-shop': 'The shop refunded this order.',
    'refunded-by-partner': 'The seller refunded this order.',
    'refunded-at-provider': 'The shop or your bank reversed the payment.',
    'one-per-household':
      "Sorry, this sale is limited to one order per household, and yours shared an address or phone number with another. If that's a mistake, please contact the shop.",
    refunded: 'This order was refunded.',
  },
  collectBy: (time) => `Pick up by ${time}.`,
  place: (note) => `Pickup: ${note}`,
  collectedAt: (time) => `Picked up: ${time}`,
  tracking: (number, step) => `Tracking: ${number}${step ? ` (${step})` : ''}`,
  parcels: { packed: 'packed', shipped: 'on its way', delivered: 'arrived' },
  preparing: 'The shop is preparing your items.',
  codesFollow: 'Your codes will be ready shortly.',
  kept: "The sale was cancelled after delivery, so your order is yours to keep and won't be refunded automatically. If it was for a cancelled event, contact the shop for a refund.",
};

const chinese: OrderTexts = {
  hints: {
    closing: '已无法发起支付。如您刚刚完成付款，本页稍后会自动更新。',
    'address-missing': '无需再付款。',
  },
  causes: {
    'cancelled-by-staff': '商家已取消该订单。',
    'buyer-excluded': '商家已将您的账号排除出本场活动，并取消了该订单。如有误，请联系商家。',
    'cancelled-by-partner': '卖家已取消该订单。',
    'price-changed': '价格有变动，未生成订单，不会扣款。',
    'processing-failed': '因系统故障未能下单，不会扣款。',
    'not-collected': '超时未取货，订单已关闭。',
    'product-pulled': '订单中的商品已被商家下架，订单已取消。',
    'units-missing': '取货时部分商品缺货，其余商品已转入新订单。',
    'codes-missing': '券码库存不足。',
    'refunded-by-staff': '商家已为该订单退款。',
    'refunded-by-shop': '商家已为该订单退款。',
    'refunded-by-partner': '卖家已为该订单退款。',
    'refunded-at-provider': '付款已由商家或银行撤回。',
    'one-per-household': '抱歉，本场活动每户限购一单，而您的订单与另一订单的地址或电话相同。如有误，请联系商家。',
    refunded: '该订单已退款。',
  },
  collectBy: (time) => `请在 ${time} 前取货。`,
  place: (note) => `取货地点：${note}`,
  collectedAt: (time) => `取货时间：${time}`,
  tracking: (number, step) => `物流：${number}${step ? `（${step}）` : ''}`,
  parcels: { packed: '已打包', shipped: '已发货', delivered: '已送达' },
  preparing: '商家正在为您备货。',
  codesFollow: '券码发放中，请稍后查看。',
  kept: '本场活动已取消。订单已交付，商品无需退回，不会自动退款。如所购演出或活动无法如期举行，请联系商家退款。',
};

export const orderTexts = textTable('order', { en: english, 'zh-CN': chinese });
