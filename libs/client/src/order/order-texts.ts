import type { Language } from '../texts/language.js';
import type { ReleaseReason, Schemas } from '../types.js';
import type { OrderStatus } from './order-status.js';

/** The texts below the title of an order, in one language. If a reason has no text, the code does not compile. */
interface OrderTexts {
  hints: Partial<Record<OrderStatus, string>>;
  reasons: Record<ReleaseReason, string>;
  /** These say more than the order's reason. */
  causes: Partial<Record<string, string>>;
  collectBy: (time: string) => string;
  payThere: (amount: string | null) => string;
  place: (note: string) => string;
  collectedAt: (time: string) => string;
  /** `step`: only for a parcel that is further than the others. */
  tracking: (carrierAndNumber: string, step: string | null) => string;
  parcels: Record<Schemas['Parcel']['state'], string>;
  preparing: string;
  codesFollow: string;
  /** The sale was withdrawn after the delivery. */
  kept: string;
  /** Dates are null until the provider has sent the money. */
  refund: (amount: string, madeAt: string | null, arrivesBy: string | null) => string;
}

const english: OrderTexts = {
  hints: {
    declined: 'Your reservation is still there: try again, or pay in another way.',
    confirming: 'There is nothing more to do.',
    closing: 'It is too late to start a payment. If you have just paid, this page will show it.',
    'address-missing': 'There is nothing more to pay.',
  },
  reasons: {
    'payment-timeout': 'The time to pay is over, so your reservation has ended.',
    'payment-declined': 'The payment was declined, so your reservation has ended.',
    'cancelled-by-buyer': 'This order was cancelled.',
    'out-of-inventory':
      'The item turned out to be unavailable. You do not pay anything; if you have paid, you get your money back.',
    'order-rejected': 'The order could not be accepted. You do not pay anything.',
    'sale-withdrawn': 'The shop withdrew this sale. If you have paid, you get your money back.',
  },
  causes: {
    'cancelled-by-staff': 'The shop cancelled this order.',
    'cancelled-by-partner': 'The seller cancelled this order.',
    'not-collected': 'This order was not collected in time.',
    'units-missing': 'Some items were missing at the pickup. The others are in a new order.',
    'codes-missing': 'No voucher code was left for this order.',
    'refunded-by-staff': 'The shop refunded this order.',
    'refunded-by-shop': 'The shop refunded this order.',
    'refunded-by-partner': 'The seller refunded this order.',
    'refunded-at-provider': 'The shop or your bank reversed the payment.',
    refunded: 'This order was refunded.',
  },
  collectBy: (time) => `Please collect it by ${time}.`,
  payThere: (amount) => `You pay ${amount ? `${amount} ` : ''}when you collect it.`,
  place: (note) => `Pickup: ${note}`,
  collectedAt: (time) => `Collected: ${time}`,
  tracking: (number, step) => `Tracking: ${number}${step ? ` (${step})` : ''}`,
  parcels: { packed: 'packed', shipped: 'on its way', delivered: 'arrived' },
  preparing: 'The shop is preparing your items.',
  codesFollow: 'Your codes are ready in a moment.',
  kept: 'The shop called this sale off after the delivery. This order stays yours and is not refunded automatically. If it was for an event that does not take place, please ask the shop for your money.',
  refund: (amount, madeAt, arrivesBy) =>
    madeAt === null
      ? `You get ${amount} back. The refund is under way.`
      : `${amount} refunded on ${madeAt}. It arrives by ${arrivesBy}.`,
};

const chinese: OrderTexts = {
  hints: {
    declined: '商品仍为您保留。请重试，或更换付款方式。',
    confirming: '无需其他操作。',
    closing: '已无法发起支付。如您刚刚完成付款，本页稍后会自动更新。',
    'address-missing': '无需再付款。',
  },
  reasons: {
    'payment-timeout': '付款时间已过，预留已失效。',
    'payment-declined': '付款被拒绝，预留已失效。',
    'cancelled-by-buyer': '该订单已取消。',
    'out-of-inventory': '商品实际缺货。您无需付款；如已付款，将原路退款。',
    'order-rejected': '订单未能受理，您无需付款。',
    'sale-withdrawn': '商家已撤销本场活动。如已付款，将原路退款。',
  },
  causes: {
    'cancelled-by-staff': '商家已取消该订单。',
    'cancelled-by-partner': '销售方已取消该订单。',
    'not-collected': '未及时取货，预留已失效。',
    'units-missing': '取货时部分商品缺货，其余商品已转入新订单。',
    'codes-missing': '该订单的兑换码不足。',
    'refunded-by-staff': '商家已为该订单退款。',
    'refunded-by-shop': '商家已为该订单退款。',
    'refunded-by-partner': '销售方已为该订单退款。',
    'refunded-at-provider': '付款已由商家或银行撤回。',
    refunded: '该订单已退款。',
  },
  collectBy: (time) => `请在 ${time} 前取货。`,
  payThere: (amount) => `取货时付款${amount ? ` ${amount}` : ''}。`,
  place: (note) => `取货地点：${note}`,
  collectedAt: (time) => `取货时间：${time}`,
  tracking: (number, step) => `物流：${number}${step ? `（${step}）` : ''}`,
  parcels: { packed: '已打包', shipped: '已发货', delivered: '已送达' },
  preparing: '商家正在为您备货。',
  codesFollow: '兑换码稍后即可查看。',
  kept: '商家在交付之后取消了本场活动。此订单仍归您所有，不会自动退款。如果您购买的是无法如期举行的演出或活动，请联系商家退款。',
  refund: (amount, madeAt, arrivesBy) =>
    madeAt === null ? `${amount} 正在退款中。` : `${amount} 已于${madeAt}退款，最晚${arrivesBy}到账。`,
};

export const orderTexts: Record<Language, OrderTexts> = { en: english, 'zh-CN': chinese };
