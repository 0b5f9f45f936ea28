import { formatMoney, regionOf } from '../texts/format.js';
import type { BuyerLanguage } from '../texts/buyer-language.js';
import { textTable } from '../texts/translation.js';
import type { OrderRefund, ReleaseReason } from '../types.js';
import type { OrderStatus } from './order-status.js';

/** A text for the buyer: the amount that goes back, when it was refunded, and when it arrives. */
export function refundText({ amount, madeAt, arrivesBy }: OrderRefund, language: BuyerLanguage): string {
  const date = (time: string | null): string | null =>
    time && new Date(time).toLocaleDateString(regionOf(language), { dateStyle: 'long' });
  return reservationTexts(language).refund(formatMoney(amount, language), date(madeAt), date(arrivesBy));
}

/** The texts below the title of a reservation. If a reason has no text, the code does not compile. */
interface ReservationTexts {
  hints: Partial<Record<OrderStatus, string>>;
  reasons: Record<ReleaseReason, string>;
  payThere: (amount: string | null) => string;
  /** Dates are null until the provider has sent the money. */
  refund: (amount: string, madeAt: string | null, arrivesBy: string | null) => string;
}

export const reservationTexts = textTable<'reservation', ReservationTexts>('reservation', {
  en: {
    hints: {
      declined: 'Your reservation is still there: try again, or pay in another way.',
      confirming: 'There is nothing more to do.',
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
    payThere: (amount) => `You pay ${amount ? `${amount} ` : ''}when you collect it.`,
    refund: (amount, madeAt, arrivesBy) =>
      madeAt === null
        ? `You get ${amount} back. The refund is under way.`
        : `${amount} refunded on ${madeAt}. The money reaches you by ${arrivesBy}.`,
  },
  'zh-CN': {
    hints: {
      declined: '商品仍为您保留。请重试，或更换付款方式。',
      confirming: '无需其他操作。',
    },
    reasons: {
      'payment-timeout': '付款时间已过，预留已失效。',
      'payment-declined': '付款被拒绝，预留已失效。',
      'cancelled-by-buyer': '该订单已取消。',
      'out-of-inventory': '商品实际缺货。您无需付款；如已付款，将原路退款。',
      'order-rejected': '订单未能受理，您无需付款。',
      'sale-withdrawn': '商家已撤销本场活动。如已付款，将原路退款。',
    },
    payThere: (amount) => `取货时付款${amount ? ` ${amount}` : ''}。`,
    refund: (amount, madeAt, arrivesBy) =>
      madeAt === null ? `${amount} 正在退款中。` : `${amount} 已于${madeAt}退款，最晚${arrivesBy}到账。`,
  },
});
