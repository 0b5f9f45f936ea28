import {
  addressLines,
  amountText,
  orderNumber,
  type BuyerWithdrawalView,
  type OrderLineView,
  type OrderDocumentView,
  type OrderPaymentView,
  type OrderRefundDocumentView,
} from '@floodgate/contracts';
import { cellOf } from '../parcel/parcel-cell.js';
import type { Cell } from './format/file-format.js';
import { chargeColumn, chargeColumns, figureColumn, moneyCell } from './money-columns.js';
import { taxColumns } from './tax-columns.js';

interface Row {
  order: OrderDocumentView;
  item: OrderDocumentView['items'][number];
  isFirst: boolean;
}

/**
 * The columns of a file. It has a row for each item, because merchants collect items. Each row has the recipient, so that rows can be
 * sorted. Only the first row of an order has its amounts, so that their sums are right.
 */
const columns: Readonly<Record<string, (row: Row) => Cell>> = {
  order: ({ order }) => order.id,
  reference: ({ order }) => order.shopOrderNumber ?? order.reference ?? null,
  sale: ({ order }) => order.sale.title,
  sku: ({ item }) => item.skuId,
  item: ({ item }) => item.title,
  quantity: ({ item }) => count(item.quantity),
  price: ({ item }) => moneyCell(item.price),
  amount: ({ order, isFirst }) => (isFirst ? moneyCell(order.amount) : null),
  refunded: figureColumn('refunded'),
  currency: ({ order }) => order.amount.currency,
  state: ({ order }) => (order.refunding ? 'REFUNDING' : order.state),
  'paid at (UTC)': ({ order }) => timeOf(order.paidAt),
  name: ({ order }) => order.recipient?.name ?? null,
  mail: ({ order }) => order.recipient?.mail ?? null,
  phone: ({ order }) => order.recipient?.phone ?? null,
  address: ({ order }) => order.recipient?.lines?.[0] ?? null,
  'address 2': ({ order }) => order.recipient?.lines?.[1] ?? null,
  'address 3': ({ order }) => order.recipient?.lines?.slice(2).join(', ') ?? null,
  'postal code': ({ order }) => order.recipient?.postalCode ?? null,
  city: ({ order }) => order.recipient?.city ?? null,
  region: ({ order }) => order.recipient?.region ?? null,
  country: ({ order }) => order.recipient?.country ?? null,
  delivery: ({ order }) => order.parcel?.state ?? 'open',
  carrier: ({ order }) => cellOf(order.parcels ?? []).carrier,
  'tracking number': ({ order }) => cellOf(order.parcels ?? []).trackingNumber,
  'shipped at (UTC)': ({ order }) => timeOf(order.parcel?.shippedAt ?? null),
  account: ({ order }) => order.accountId,
  provider: ({ order }) => paymentOf(order)?.provider ?? null,
  payment: ({ order }) => paymentOf(order)?.id ?? null,
  'payment reference': ({ order }) => paymentOf(order)?.reference ?? null,
  taken: figureColumn('taken'),
  returned: figureColumn('returned'),
  waiting: figureColumn('waiting'),
  refunds: ({ order, isFirst }) => (isFirst ? ofRefunds(order, ({ amount }) => amountText(amount)) : null),
  'refunded at (UTC)': ({ order, isFirst }) =>
    isFirst ? ofRefunds(order, ({ madeAt }) => (madeAt ? timeText(madeAt) : 'waiting')) : null,
  'other payments': ({ order, isFirst }) => (isFirst ? otherPayments(order) : null),
  'units to pack': (row) => ofLine(row, (line) => unitsToPack(row.order, line)),
  'units refunded': (row) => ofLine(row, (line) => unitsRefunded(row.order, line)),
  cause: ({ order }) => order.cause ?? null,
  // Merchants upload this file with their tracking numbers, and the upload takes a column `order number` for the id.
  'short number': ({ order }) => orderNumber(order.id),
  // In one line, because programs read the file line by line.
  'full address': ({ order: { recipient } }) => (recipient?.lines ? addressLines(recipient).join(', ') : null),
  shipping: chargeColumn('shipping'),
  terms: ({ order }) => order.terms?.url ?? null,
  'terms version': ({ order }) => order.terms?.version ?? null,
  'buyer withdrawal': (row) => withdrawalOf(row)?.state ?? null,
  'units withdrawn': (row) => (withdrawalOf(row) ? count(unitsWithdrawn(row)) : null),
  'withdrawn at (UTC)': (row) => timeOf(withdrawalOf(row)?.declaredAt ?? null),
  ...taxColumns,
  discount: figureColumn('discount'),
  surplus: figureColumn('surplus'),
  kept: figureColumn('left'),
  ...chargeColumns,
  hold: ({ order }) => order.hold ?? null,
  dispute: ({ order }) => paymentOf(order)?.dispute ?? null,
};
const valuesOf = Object.values(columns);

export const columnNames = Object.keys(columns);

export const rowsOf = (order: OrderDocumentView): Cell[][] =>
  order.items.map((item, at) => valuesOf.map((valueOf) => valueOf({ order, item, isFirst: at === 0 })));

function ofLine({ order, item }: Row, unitsOf: (line: OrderLineView) => number): Cell {
  const line = order.lines.find(({ itemId }) => itemId === item.itemId);
  return line ? count(unitsOf(line)) : null;
}

/** The buyer's withdrawal from this item. Of several, the oldest one that is open, or else the last one. */
function withdrawalOf({ order, item }: Row): BuyerWithdrawalView | undefined {
  const all = (order.buyerWithdrawals ?? []).filter(({ items }) => items.some(({ itemId }) => itemId === item.itemId));
  return all.find(({ state }) => state === 'open') ?? all.at(-1);
}

const unitsWithdrawn = ({ order, item }: Row): number =>
  (order.buyerWithdrawals ?? [])
    .flatMap(({ items }) => items)
    .reduce((sum, { itemId, quantity }) => sum + (itemId === item.itemId ? quantity : 0), 0);

/** An order that waits for its pickup owes nothing yet, but the shop prepares it. */
function unitsToPack(
  { state, atPickup, hold }: OrderDocumentView,
  { kind, ordered, dropped, owed }: OrderLineView,
): number {
  if (kind !== 'goods' || hold) return 0;
  return state === 'ORDERED' && atPickup ? ordered - dropped : owed;
}

const unitsRefunded = ({ paidAt, state, refunding }: OrderDocumentView, line: OrderLineView): number =>
  refunding || (paidAt && state === 'RELEASED') ? line.ordered : (line.refunded ?? 0);

const count = (units: number): Cell => ({ digits: String(units), decimals: 0 });
const timeOf = (text: string | null): Date | null => (text === null ? null : new Date(text));

const paymentOf = ({ payments }: OrderDocumentView): OrderPaymentView | undefined => payments.find(({ pays }) => pays);
/** A value for each refund of the payment that pays the order, in the same sequence in each column. */
const ofRefunds = (order: OrderDocumentView, textOf: (refund: OrderRefundDocumentView) => string): string | null =>
  order.refunds
    .filter(({ paymentId }) => paymentId === paymentOf(order)?.id)
    .map(textOf)
    .join('; ') || null;
const timeText = (time: string): string => time.slice(0, 19).replace('T', ' ');
/** Payments that the order could not use. They went back whole, but the provider's statement lists them. */
const otherPayments = ({ payments }: OrderDocumentView): string | null =>
  payments
    .filter(({ pays, state }) => !pays && (state === 'CAPTURED' || state === 'REFUNDED'))
    .map(({ id }) => id)
    .join('; ') || null;
