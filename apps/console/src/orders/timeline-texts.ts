import { formatMoney, type Language, type Money, type ReservationItem } from '@floodgate/client';
import { hasEndedInChargeback } from './chargebacks.js';
import { itemsOf, type Order } from './order.js';
import { refundReasonText } from './refund-reasons-texts.js';

export interface TimelineEvent {
  at: string;
  text: string;
}

/** The words in which the history of an order is told. */
const english = {
  reserved: (items: string) => `Reserved ${items}`,
  ordered: (amount: string) => `Order placed for ${amount}`,
  paying: (provider: string) => `Started payment with ${provider}`,
  notPaid: {
    DECLINED: 'Payment declined',
    EXPIRED: 'Payment expired',
    CLOSED: 'Payment cancelled, buyer not charged',
  },
  paid: (amount: string) => `Paid ${amount}`,
  packed: 'Packed',
  shipped: (by: string) => `Shipped${by && ` with ${by}`}`,
  delivered: 'Delivered',
  codes: 'Voucher codes sent',
  handedOver: 'Picked up',
  withdrew: (items: string) => `The buyer withdrew from ${items}`,
  answered: 'Withdrawal marked as answered',
  settled: 'Withdrawal accepted',
  refunding: (amount: string, reason: string) => `Refund of ${amount} started: ${reason}`,
  refunded: (amount: string) => `${amount} refunded to the buyer`,
  chargedBack: (amount: string) => `${amount} charged back by the buyer’s bank`,
  reversed: (amount: string) => `Chargeback reversed: ${amount} returned to you`,
  endedInChargeback: 'Cancelled after a chargeback',
  ended: {
    'payment-timeout': 'Expired: not paid in time',
    'payment-declined': 'Cancelled: payment declined',
    'cancelled-by-buyer': 'Cancelled',
    'out-of-inventory': 'Cancelled: out of stock',
    'order-rejected': 'Rejected: not enough stock, or purchase limit reached',
    'sale-withdrawn': 'Cancelled with the sale',
    'cancelled-by-staff': 'Cancelled by staff',
    'buyer-excluded': 'Cancelled: the buyer was excluded',
    'cancelled-by-partner': 'Cancelled by the sales partner',
    'price-changed': 'Rejected: the total was higher than the buyer agreed to',
    'not-collected': 'Expired: not picked up in time',
    'product-pulled': 'Cancelled: a product was pulled',
    'units-missing': 'Cancelled: out of stock at pickup',
    'codes-missing': 'Cancelled: out of voucher codes',
    'one-per-household': 'Refunded: one order per household',
    'refunded-by-staff': 'Refunded by staff',
    'refunded-at-provider': 'Refunded through the payment provider',
    'refunded-by-shop': 'Refunded by the shop',
    'refunded-by-partner': 'Refunded by the sales partner',
    refunded: 'Refunded and closed',
  } as Record<string, string>,
  times: ' × ',
  and: ', ',
};

const chinese: typeof english = {
  reserved: (items) => `已抢到 ${items}`,
  ordered: (amount) => `生成订单，金额 ${amount}`,
  paying: (provider) => `开始通过 ${provider} 付款`,
  notPaid: { DECLINED: '付款被拒绝', EXPIRED: '付款未及时完成', CLOSED: '付款已关闭，未扣款' },
  paid: (amount) => `已付款 ${amount}`,
  packed: '已打包',
  shipped: (by) => `已发货${by && `（${by}）`}`,
  delivered: '已送达',
  codes: '已获得兑换码',
  handedOver: '已取货',
  withdrew: (items) => `买家撤销购买 ${items}`,
  settled: '撤销已处理',
  answered: '撤销已标记为已答复',
  refunding: (amount, reason) => `开始退款 ${amount}：${reason}`,
  refunded: (amount) => `已退还买家 ${amount}`,
  chargedBack: (amount) => `买家的银行拒付 ${amount}`,
  reversed: (amount) => `拒付已撤销，${amount} 已退回商家`,
  endedInChargeback: '银行拒付，订单结束',
  ended: {
    'payment-timeout': '未及时付款，订单已释放',
    'payment-declined': '付款被拒绝，订单已释放',
    'cancelled-by-buyer': '已取消',
    'out-of-inventory': '实际库存不足，订单已释放',
    'order-rejected': '库存不足或超出限购，未能下单',
    'sale-withdrawn': '活动已取消，订单结束',
    'cancelled-by-staff': '已由工作人员取消',
    'buyer-excluded': '买家被排除，订单已取消',
    'cancelled-by-partner': '已由销售渠道取消',
    'price-changed': '金额高于买家确认的合计，未能下单',
    'not-collected': '未及时取货，订单已释放',
    'product-pulled': '商品已下架，订单已取消',
    'units-missing': '取货时缺货，订单结束',
    'codes-missing': '兑换码不足，订单结束',
    'one-per-household': '每户限购一单，已退款',
    'refunded-by-staff': '工作人员已退款，订单结束',
    'refunded-at-provider': '已在支付机构退款，订单结束',
    'refunded-by-shop': '店铺已退款，订单结束',
    'refunded-by-partner': '销售渠道已退款，订单结束',
    refunded: '已退款，订单结束',
  },
  times: ' × ',
  and: '、',
};
const words: Record<Language, typeof english> = { en: english, 'zh-CN': chinese };

export const itemsText = (
  { items }: { items: readonly { title: string; quantity: number }[] },
  language: Language,
): string =>
  items
    .map(({ quantity, title }) => (quantity === 1 ? title : `${quantity}${words[language].times}${title}`))
    .join(words[language].and);

/** Some units of an order. A single one has its number too, because the order may have more. */
export const unitsText = ({ items }: Order, units: readonly ReservationItem[], language: Language): string =>
  units
    .map(({ itemId, quantity }) => `${quantity} × ${items.find((item) => item.itemId === itemId)?.title ?? itemId}`)
    .join(words[language].and);

/** What happened to an order, oldest first. */
export function timelineOf(order: Order, language: Language): TimelineEvent[] {
  const t = words[language];
  const money = (value: Money): string => formatMoney(value, language);
  const hasVouchers = itemsOf(order).some(({ kind }) => kind === 'voucher');
  const timeline: [at: string | null, text: string][] = [
    [order.reservedAt, t.reserved(itemsText(order, language))],
    [order.payBy && order.createdAt, t.ordered(money(order.amount))],
    ...order.payments.flatMap(({ provider, state, createdAt, updatedAt }): [string, string][] => [
      [createdAt, t.paying(provider)],
      ...(state in t.notPaid ? [[updatedAt, t.notPaid[state as keyof typeof t.notPaid]] as [string, string]] : []),
    ]),
    [order.paidAt, t.paid(money(order.amount))],
    ...(order.parcels ?? []).flatMap((parcel): [string | null, string][] => [
      [parcel.packedAt, t.packed],
      [parcel.shippedAt, t.shipped([parcel.carrier, parcel.trackingNumber].filter(Boolean).join(' '))],
      [parcel.deliveredAt, t.delivered],
    ]),
    [order.state === 'FULFILLED' && hasVouchers ? order.updatedAt : null, t.codes],
    [order.handedOverAt ?? null, t.handedOver],
    ...(order.buyerWithdrawals ?? []).flatMap(
      ({ items, declaredAt, answeredAt, refundedAt }): [string | null, string][] => [
        [declaredAt, t.withdrew(unitsText(order, items, language))],
        [answeredAt, t.answered],
        [refundedAt ?? null, t.settled],
      ],
    ),
    ...order.refunds.flatMap((refund) => refundEvents(refund, language)),
    [
      order.state === 'RELEASED' ? order.updatedAt : null,
      hasEndedInChargeback(order)
        ? t.endedInChargeback
        : (t.ended[order.cause ?? ''] ?? t.ended[order.reason ?? 'order-rejected']!),
    ],
  ];
  const events = timeline.flatMap(([at, text]) => (at ? [{ at, text }] : []));
  // Several parcels are often packed together.
  return [...new Map(events.map((event) => [`${event.at} ${event.text}`, event])).values()].sort(
    (one, other) => Date.parse(one.at) - Date.parse(other.at),
  );
}

function refundEvents(
  { amount, reason, createdAt, madeAt, chargeback, reversal }: Order['refunds'][number],
  language: Language,
): [at: string | null, text: string][] {
  const t = words[language];
  const money = (minorUnits: number): string => formatMoney({ ...amount, amount: minorUnits }, language);
  const reinstated = reversal?.amount.amount ?? 0;
  if (chargeback)
    return [
      [createdAt, t.chargedBack(money(amount.amount + reinstated))],
      [reversal?.at ?? null, t.reversed(money(reinstated))],
    ];
  return [
    [createdAt, t.refunding(money(amount.amount), refundReasonText(reason, language))],
    [madeAt, t.refunded(money(amount.amount))],
  ];
}
