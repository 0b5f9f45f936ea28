import { splitTextTable } from '../texts/translation.js';
import type { ReservationStatus } from './order-status.js';

export type ReservationTitles = Record<ReservationStatus, string>;

/** Without Chinese, which a lean page gets with `chineseTexts`. */
export const leanReservationTitles = splitTextTable<'reservationTitles', ReservationTitles>('reservationTitles', {
  en: {
    reserving: 'Reserved for you. Creating your order…',
    'to-pay': 'You got it!',
    declined: 'Your payment was declined.',
    confirming: 'Your payment is being confirmed.',
    'to-collect': 'Ready for pickup.',
    paid: 'Order confirmed.',
    'partly-refunded': 'Order partially refunded.',
    fulfilled: 'Order complete.',
    refunded: 'Order refunded.',
    ended: 'Order cancelled.',
  },
});

export const chineseReservationTitles: ReservationTitles = {
  reserving: '已抢到，正在生成订单。',
  'to-pay': '抢到了！',
  declined: '支付失败。',
  confirming: '支付结果确认中。',
  'to-collect': '订单待取货。',
  paid: '付款成功，订单已确认。',
  'partly-refunded': '订单已部分退款。',
  fulfilled: '订单已完成。',
  refunded: '款项将原路退回。',
  ended: '订单已取消。',
};

export const reservationTitles = (language: string): ReservationTitles =>
  language === 'zh-CN' ? chineseReservationTitles : leanReservationTitles(language);
