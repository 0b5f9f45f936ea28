import type { BuyerLanguage } from '../texts/buyer-language.js';
import { textTable } from '../texts/translation.js';
import {
  isWithdrawnFrom,
  orderStatus,
  type DetailedStatus,
  type OrderFacts,
  type OrderStatus,
} from './order-status.js';
import { reservationTitles } from './reservation-titles.js';

export interface OrderTitle {
  status: OrderStatus;
  title: string;
}

/** The first part of `describeOrder`. A page that must be small can load the other texts later. */
export function orderTitle(facts: OrderFacts, language: BuyerLanguage): OrderTitle {
  const status = orderStatus(facts);
  const t = { ...reservationTitles(language), ...otherTitles(language) };
  if (isWithdrawnFrom(facts) && status !== 'refunded') return { status, title: t.withdrawn };
  if (status === 'paid' && facts.amount?.amount === 0) return { status, title: t.free };
  const lacksContact = status === 'address-missing' && facts.lacksRecipient === 'contact';
  return { status, title: t[lacksContact ? 'contact-missing' : status] };
}

type OtherTitles = Record<DetailedStatus | 'free' | 'contact-missing' | 'withdrawn', string>;

export const otherTitles = textTable<'orderTitles', OtherTitles>('orderTitles', {
  en: {
    closing: 'Checking your order.',
    'address-missing': 'We still need your address.',
    'codes-ready': 'Your codes are ready.',
    packed: 'Your order is packed.',
    shipped: 'Your order is on its way.',
    delivered: 'Your order has arrived.',
    collected: 'Order picked up.',
    free: 'Order confirmed.',
    'contact-missing': 'We still need your contact details.',
    withdrawn: 'You have withdrawn from this order.',
  },
  'zh-CN': {
    closing: '正在确认订单状态。',
    'address-missing': '请填写收货地址。',
    'codes-ready': '券码已发放。',
    packed: '已打包，等待发货。',
    shipped: '商家已发货。',
    delivered: '包裹已送达。',
    collected: '您已取货。',
    free: '订单已确认。',
    'contact-missing': '请填写联系方式。',
    withdrawn: '您已撤销此订单。',
  },
});
