import { orderNumber, type Refusal, type Result, type Schemas } from '@floodgate/client';
import type { Call } from '../frame/api.js';
import { standingOf, type Order } from '../orders/order.js';

/** What a scanned or typed text stands for. */
export type Found =
  | { is: 'voucher'; code: string; voucher: Schemas['CodeLookUp'] }
  | { is: 'order'; order: Order }
  /** Two orders can have the same number. */
  | { is: 'several'; orders: readonly Order[] }
  /** A code of a sale whose records are deleted. */
  | { is: 'old' }
  | { is: 'unknown' };

const idForm = /^[A-Za-z0-9]{1,16}\.[\w-]{22}$/;
const numberForm = /^#?\d?(?:[ -]?\d{3}){3}$/;

const found = (value: Found): Result<Found> => ({ ok: true, value });
const isUnknown = ({ status }: Refusal): boolean => status === 404 || status === 400;

/**
 * Finds what a text stands for, and changes nothing. A voucher's code can look like anything, so it is tried before an order's number.
 * @param isOwn whether this person may hand the order over. With another role, a merchant also finds the orders of others
 */
export async function find(call: Call, typed: string, isOwn: (order: Order) => boolean): Promise<Result<Found>> {
  const code = typed.trim();
  if (idForm.test(code)) {
    const order = await findOrder(call, code, isOwn);
    if (!order.ok || order.value.is !== 'unknown') return order;
  }
  const voucher = await call('lookUpCode', { body: { code, fuzzy: true } });
  if (voucher.ok) return found({ is: 'voucher', code: voucher.value.code ?? code, voucher: voucher.value });
  if (voucher.status === 409) return found({ is: 'old' });
  if (!isUnknown(voucher)) return voucher;
  const search = code.normalize('NFKC');
  if (!numberForm.test(search)) return found({ is: 'unknown' });
  const listed = await call('listSoldOrders', { query: { search } });
  if (!listed.ok) return listed;
  // The search also finds phone numbers and references with these digits.
  const orders = listed.value.items.filter(
    (order) => isOwn(order) && digitsOf(orderNumber(order.id)) === digitsOf(search),
  );
  if (orders.length > 1) return found({ is: 'several', orders });
  // The list is a copy, which may not know yet that another counter was first.
  return orders[0] ? findOrder(call, orders[0].id, isOwn) : found({ is: 'unknown' });
}

const digitsOf = (text: string): string => text.replaceAll(/\D/g, '');

async function findOrder(call: Call, id: string, isOwn: (order: Order) => boolean): Promise<Result<Found>> {
  const response = await call('getStaffOrder', { path: { id } });
  if (!response.ok) return isUnknown(response) ? found({ is: 'unknown' }) : response;
  const order = response.value;
  if (!isOwn(order)) return found({ is: 'unknown' });
  // The buyer may show the code of an order that another one has replaced.
  return order.replacedBy ? findOrder(call, order.replacedBy, isOwn) : found({ is: 'order', order });
}

/** What the counter does with an order. */
export type Verdict =
  | 'toPay'
  | 'paid'
  | 'shipped'
  | 'collected'
  | 'unpaid'
  | 'cancelled'
  | 'refunded'
  | 'vouchers'
  | 'nothing';

const verdicts = {
  waiting: 'toPay',
  open: 'paid',
  packed: 'paid',
  shipped: 'shipped',
  delivered: 'shipped',
  collected: 'collected',
  stuck: 'unpaid',
  unpaid: 'unpaid',
  released: 'cancelled',
  refunding: 'refunded',
  refunded: 'refunded',
  codes: 'vouchers',
  kept: 'nothing',
} as const satisfies Record<ReturnType<typeof standingOf>, Verdict>;

export const verdictOf = (order: Order): Verdict => (order.handedOverAt ? 'collected' : verdicts[standingOf(order)]);
