import type { Money, ReleaseReason, View } from '@floodgate/contracts';
import { texts } from '@floodgate/platform';
import type { OutsideMoney } from '../../../payment/money-records/outside-money.store.js';
import type { PaymentMoney } from '../../../purchase/money/payment-money.js';
import type { PaymentState } from '../../../purchase/money/payment-states.js';
import type { OrderState } from '../../../purchase/order/order-transitions.js';

export interface OrderKey {
  partner: string;
  orderId: string;
}

export const keyText = ({ partner, orderId }: OrderKey): string => `${partner}/${orderId}`;

/** All statements lock rows in this sequence, or they could deadlock. */
export const inLockOrder = <T extends OrderKey>(keys: readonly T[]): T[] =>
  keys.toSorted((a, b) => (keyText(a) < keyText(b) ? -1 : 1));

/** The partners and the ids, as two values of a statement. Each order is there once. */
export function keyValues(keys: readonly OrderKey[]): string[] {
  const sorted = inLockOrder([...new Map(keys.map((key) => [keyText(key), key])).values()]);
  return [texts(sorted.map(({ partner }) => partner)), texts(sorted.map(({ orderId }) => orderId))];
}

/** Where the vouchers of a partner's order are sold. */
export interface VoucherPlace {
  saleId: string;
  itemId: string;
  lane: number;
  accountId: string;
}

/**
 * A partner's order, with all that has become of it. `state` says what is wanted: PRE_ORDERED and ISSUING follow from the partner's calls,
 * the others are results. Only REFUSED can still become ISSUING, because a partner may sell in spite of a refusal.
 */
export interface PartnerOrder extends OrderKey {
  state: Exclude<View.PartnerOrderView['state'], 'RESERVING'>;
  reason: View.PartnerReason | null;
  skuId: string | null;
  quantity: number;
  /** Null if no sale has the SKU, or if the order was cancelled before any other call. Then it has no vouchers. */
  place: VoucherPlace | null;
  paid: Money | null;
  askedSecondsAgo: number | null;
  renewedSecondsAgo: number | null;
  /** Null: the order has no task. */
  taskVersion: string | null;
  vouchers: Voucher[];
}

/** Each voucher is an order of ours, because partners refund single vouchers. */
export interface Voucher {
  rid: string;
  /** The partner's own id, if it has named this voucher without a code. */
  alias: string | null;
  /** Null until the reservation has become an order. */
  order: {
    state: OrderState;
    reason: ReleaseReason | null;
    payByMs: number | null;
    amount: number;
    currency: string;
  } | null;
  /** What the partner has taken and returned, and what our payment knows of it. */
  money: VoucherMoney | null;
  /** The present code comes first. The others were replaced by staff. */
  codes: { codeId: number; code: string; isRedeemed: boolean }[];
}

/** The merchant returns `parts` itself, and the partner the rest. */
interface VoucherMoney extends Omit<OutsideMoney, 'refunds' | 'paid'>, Pick<PaymentMoney, 'taken' | 'parts'> {
  state: PaymentState;
  /** The partner has returned its share of a payment that has parts. */
  isRestReturned: boolean;
}

export const isAllReturned = ({ money }: Voucher): boolean => money !== null && money.returned === money.amount;
/** Whether the partner has nothing more to return. */
export const isReturned = (voucher: Voucher): boolean =>
  isAllReturned(voucher) || voucher.money?.isRestReturned === true;
export const isIn = ({ order }: Voucher, ...states: OrderState[]): boolean =>
  order !== null && states.includes(order.state);

/** The order as its partner sees it. */
export function viewOf({ orderId, state, reason, skuId, quantity, vouchers }: PartnerOrder): View.PartnerOrderView {
  const view = { id: orderId, state, reason, skuId, quantity, payBy: null, vouchers: [] };
  if (state === 'ISSUED') return { ...view, vouchers: vouchers.map(voucherView) };
  if (state !== 'PRE_ORDERED') return view;
  const ended = vouchers.find((voucher) => isIn(voucher, 'CLOSING', 'CLOSED'));
  if (ended) return { ...view, state: 'REFUSED', reason: reasonOf(ended) };
  const times = vouchers.flatMap(({ order }) => order?.payByMs ?? []);
  if (times.length < quantity) return { ...view, state: 'RESERVING' };
  return { ...view, payBy: new Date(Math.min(...times)).toISOString() };
}

const reasons = {
  'payment-timeout': 'EXPIRED',
  'payment-declined': 'EXPIRED',
  'cancelled-by-buyer': 'EXPIRED',
  'out-of-inventory': 'SOLD_OUT',
  'order-rejected': 'SOLD_OUT',
  'sale-withdrawn': 'SALE_ENDED',
} as const satisfies Record<ReleaseReason, View.PartnerReason>;

/** Why the order of this voucher has ended. */
export const reasonOf = ({ order }: Voucher): View.PartnerReason => reasons[order?.reason ?? 'order-rejected'];

function voucherView(voucher: Voucher): View.PartnerVoucherView {
  const [present] = voucher.codes;
  const { taken, parts, currency } = voucher.money!;
  const refundable = { amount: Math.max(0, taken - parts), currency };
  const view = { orderId: voucher.rid, code: present?.code ?? null, refundable };
  if (isReturned(voucher) || isIn(voucher, 'CLOSED')) return { ...view, state: 'REFUNDED' };
  if (isIn(voucher, 'REFUNDING')) return { ...view, state: 'REFUNDING' };
  return { ...view, state: present?.isRedeemed ? 'REDEEMED' : 'ISSUED' };
}
