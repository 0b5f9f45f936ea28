import type { Language } from '@floodgate/client';
import { refundReasonKey, type RefundReasonKey } from '@floodgate/contracts/refund-reasons';
import type { Pair } from '../reasons/reason-table.js';

const tooLate: Pair = ['late payment', '付款超时'];
const cancelled: Pair = ['order cancelled', '订单已取消'];
const outOfStock: Pair = ['out of stock', '库存不足'];
const bySeller: Pair = ['requested by the seller', '卖家发起'];

const texts: Record<RefundReasonKey, Pair> & Record<string, Pair> = {
  'payment-timeout': tooLate,
  'paid-late': tooLate,
  'paid-after-end': tooLate,
  'payment-declined': ['payment declined', '付款被拒绝'],
  'cancelled-by-buyer': cancelled,
  'cancelled-by-staff': cancelled,
  'buyer-excluded': ['buyer excluded', '买家已被排除'],
  'cancelled-by-partner': cancelled,
  'out-of-inventory': outOfStock,
  'product-pulled': ['product pulled', '商品已下架'],
  'units-missing': outOfStock,
  'codes-missing': ['out of voucher codes', '兑换码不足'],
  'order-rejected': ['the order could not be placed', '未能下单'],
  'not-collected': ['not picked up in time', '未及时取货'],
  'sale-withdrawn': ['sale cancelled', '活动已取消'],
  'refunded-at-provider': ['issued through the payment provider', '在支付机构发起'],
  chargeback: ['chargeback', '银行拒付'],
  'chargeback-reversed': ['still owed after the chargeback was reversed', '拒付撤销后仍应退还'],
  refunded: bySeller,
  'refunded-by-staff': bySeller,
  'refunded-by-shop': bySeller,
  'refunded-by-partner': bySeller,
  'one-per-household': ['one order per household', '每户限购一单'],
  'buyer-withdrew': ['the buyer withdrew', '买家已撤销购买'],
  'price-lowered': ['price reduced', '价格已下调'],
};

/** The reason of one of the platform's own refunds, in words. What staff have typed is shown as it is. */
export function refundReasonText(stored: string, language: Language): string {
  const key = refundReasonKey(stored);
  return Object.hasOwn(texts, key) ? texts[key]![language === 'en' ? 0 : 1] : stored;
}
