import {
  formatMoney,
  orderNumber,
  type Language,
  type Money,
  type ReservationItem,
  type Schemas,
} from '@floodgate/client';
import type { EndCause } from '@floodgate/contracts';
import { timeText } from '../parts/time-text.js';
import { hasEndedInChargeback } from './chargebacks.js';
import { knownCauseOf } from './end-causes.js';
import { itemsOf, type Order } from './order.js';
import { refundReasonText } from './refund-reasons-texts.js';

export interface TimelineEvent {
  at: string;
  text: string;
}

type Act = Schemas['OrderAct'];
/** The details that only some acts have, in words. */
type Acts = Record<Act['kind'], (details: { payBy: string | undefined; codes: number | undefined }) => string>;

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
    'processing-failed': 'Cancelled: it was stuck, and its failed message was discarded',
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
  } satisfies Record<EndCause, string>,
  endedForUnknownReason: 'Cancelled: reason unknown',
  stuck: 'Stuck: the order couldn’t be processed',
  closing: 'Ending: waiting for its open payment to close',
  replaces: (number: string) => `Replaces order ${number}`,
  replacedBy: (number: string) => `Replaced by order ${number}`,
  refundFailed: (amount: string) => `Refund of ${amount} failed`,
  acts: {
    'deadline-extended': ({ payBy }) => `Deadline extended${payBy ? ` to ${payBy}` : ''}`,
    'checkout-started': ({ payBy }) => `Held for the shop’s checkout${payBy ? `, due by ${payBy}` : ''}`,
    'recipient-changed': () => 'Address or contact details changed by staff',
    'household-released': () => 'Released after a household review',
    'parcel-step-undone': () => 'Last shipping step undone',
    'codes-redeemed': ({ codes }) =>
      codes === 1 ? '1 voucher code redeemed' : `${codes ?? 'Some'} voucher codes redeemed`,
    'codes-replaced': ({ codes }) =>
      codes === 1 ? '1 voucher code replaced' : `${codes ?? 'Some'} voucher codes replaced`,
    'email-resent': () => 'Email sent again',
    'goods-abandoned': () => 'Delivery dropped to erase the buyer’s data',
  } satisfies Acts as Acts,
  incomplete: 'Staff actions, such as an extended deadline, can’t be loaded right now and may be missing here.',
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
    'processing-failed': '处理受阻，失败消息已丢弃，订单已取消',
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
  endedForUnknownReason: '已取消，原因未知',
  stuck: '订单处理受阻',
  closing: '即将结束，正在关闭未完成的付款',
  replaces: (number) => `替代订单 ${number}`,
  replacedBy: (number) => `已由订单 ${number} 替代`,
  refundFailed: (amount) => `退款 ${amount} 失败`,
  acts: {
    'deadline-extended': ({ payBy }) => `付款时间已延长${payBy ? `至 ${payBy}` : ''}`,
    'checkout-started': ({ payBy }) => `已为店铺结算保留${payBy ? `，截止 ${payBy}` : ''}`,
    'recipient-changed': () => '员工修改了收货地址或联系方式',
    'household-released': () => '同户审核：订单已放行',
    'parcel-step-undone': () => '已撤回上一步发货操作',
    'codes-redeemed': ({ codes }) => `已核销${codes ? ` ${codes} 个` : ''}兑换码`,
    'codes-replaced': ({ codes }) => `已更换${codes ? ` ${codes} 个` : ''}兑换码`,
    'email-resent': () => '已重新发送邮件',
    'goods-abandoned': () => '为删除买家数据，已放弃发货',
  },
  incomplete: '暂时无法加载员工操作（如延长付款时间），此处记录可能不全。',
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

export const incompleteText = (language: Language): string => words[language].incomplete;

/** What happened to an order, oldest first. */
export function timelineOf(order: Order, language: Language, acts: readonly Act[] = []): TimelineEvent[] {
  const t = words[language];
  const money = (value: Money): string => formatMoney(value, language);
  const hasVouchers = itemsOf(order).some(({ kind }) => kind === 'voucher');
  const cause = knownCauseOf(order);
  const timeline: [at: string | null, text: string][] = [
    [order.reservedAt, t.reserved(itemsText(order, language))],
    [order.payBy && order.createdAt, t.ordered(money(order.amount))],
    [order.replaces ? order.createdAt : null, t.replaces(orderNumber(order.replaces ?? ''))],
    [order.state === 'QUEUED' ? order.createdAt : null, t.stuck],
    ...acts.map(({ at, kind, payBy, codes }): [string, string] => [
      at,
      t.acts[kind]({ payBy: payBy && timeText(payBy, language), codes }),
    ]),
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
      hasEndedInChargeback(order) ? t.endedInChargeback : cause ? t.ended[cause] : t.endedForUnknownReason,
    ],
    [order.closing ? order.updatedAt : null, t.closing],
    [order.replacedBy ? order.updatedAt : null, t.replacedBy(orderNumber(order.replacedBy ?? ''))],
  ];
  const events = timeline.flatMap(([at, text]) => (at ? [{ at, text }] : []));
  // Several parcels are often packed together.
  return [...new Map(events.map((event) => [`${event.at} ${event.text}`, event])).values()].sort(
    (one, other) => Date.parse(one.at) - Date.parse(other.at),
  );
}

function refundEvents(
  { amount, reason, createdAt, madeAt, failedAt, chargeback, reversal }: Order['refunds'][number],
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
    [failedAt ?? null, t.refundFailed(money(amount.amount))],
    [madeAt, t.refunded(money(amount.amount))],
  ];
}
