import { formatMoney, regionOf } from '../texts/format.js';
import type { BuyerLanguage } from '../texts/buyer-language.js';
import { splitTextTable } from '../texts/translation.js';
import type { OrderRefund, ReleaseReason } from '../types.js';
import type { OrderStatus } from './order-status.js';

/** A text for the buyer: the amount that goes back, when it was refunded, and when it arrives. */
export const refundText = (refund: OrderRefund, language: BuyerLanguage): string =>
  refundTextFrom(reservationTexts(language), refund, language);

export function refundTextFrom(
  t: ReservationTexts,
  { amount, madeAt, arrivesBy }: OrderRefund,
  language: BuyerLanguage,
): string {
  const date = (time: string | null): string | null =>
    time && new Date(time).toLocaleDateString(regionOf(language), { dateStyle: 'long' });
  return t.refund(formatMoney(amount, language), date(madeAt), date(arrivesBy));
}

/** The texts below the title of a reservation. If a reason has no text, the code does not compile. */
export interface ReservationTexts {
  hints: Partial<Record<OrderStatus, string>>;
  reasons: Record<ReleaseReason, string>;
  payThere: (amount: string | null) => string;
  /** Dates are null until the provider has sent the money. */
  refund: (amount: string, madeAt: string | null, arrivesBy: string | null) => string;
}

/** Without Chinese, which a lean page gets with `chineseTexts`. */
export const leanReservationTexts = splitTextTable<'reservation', ReservationTexts>('reservation', {
  en: {
    hints: {
      declined: 'Your order is still reserved. Try again or use another payment method.',
      confirming: "You don't need to do anything else.",
    },
    reasons: {
      'payment-timeout': 'Your reservation expired because the time to pay ran out.',
      'payment-declined': 'Your payment was declined, so the items are no longer reserved.',
      'cancelled-by-buyer': 'The items were released when this order was cancelled.',
      'out-of-inventory': 'Sorry, this item is out of stock. Any payment will be refunded.',
      'order-rejected': "We couldn't accept your order. You won't be charged.",
      'sale-withdrawn': 'This sale was cancelled. Any payment will be refunded.',
    },
    payThere: (amount) => `You'll pay ${amount ? `${amount} ` : ''}at pickup.`,
    refund: (amount, madeAt, arrivesBy) =>
      madeAt === null
        ? `Your refund of ${amount} is being processed.`
        : `${amount} refunded on ${madeAt}. Expect it by ${arrivesBy}.`,
  },
});

export const chineseReservationTexts: ReservationTexts = {
  hints: {
    declined: '商品仍为您保留。请重试，或更换付款方式。',
    confirming: '请稍候，无需重复付款。',
  },
  reasons: {
    'payment-timeout': '支付超时，商品不再保留。',
    'payment-declined': '支付失败，商品不再保留。',
    'cancelled-by-buyer': '订单取消后，商品不再保留。',
    'out-of-inventory': '抱歉，商品缺货。如已付款，将原路退款。',
    'order-rejected': '下单失败，不会扣款。',
    'sale-withdrawn': '本场活动已取消。如已付款，将原路退款。',
  },
  payThere: (amount) => `取货时付款${amount ? ` ${amount}` : ''}。`,
  refund: (amount, madeAt, arrivesBy) =>
    madeAt === null ? `${amount} 正在退款中。` : `${amount} 已于${madeAt}退款，最晚${arrivesBy}到账。`,
};

export const reservationTexts = (language: BuyerLanguage): ReservationTexts =>
  language === 'zh-CN' ? chineseReservationTexts : leanReservationTexts(language);
