import { chargeRows, moneyTexts, paymentRows, type Billed } from '@floodgate/client';
import { chargeFields, moneyView, totalOfCharges, type ItemQuantity, type Money } from '@floodgate/contracts';
import type { OfferedSale } from '../sale/offer.client.js';
import { statesDeadline, type MailKind, type MailTexts, type OrderUpdate } from './mail-texts.js';
import { moneyFor, oneLine, percentFor } from './mail-formats.js';
import { finalRefundOf } from './order-facts.js';
import { taxDetails } from './tax-details.js';

/** The items that a mail is about, and their money, in the buyer's language. */
export interface Bill {
  title?: string;
  /** `text`: quantity and title. `price`: that of all units. `note`: that of one. */
  items: { text: string; imageUrl?: string; price?: string; note?: string }[];
  sums: { name: string; value: string; isTotal?: true }[];
  /** Lines about the tax. A line breaks between its parts, if it has to. */
  notes: string[][];
}

/** `price` is that of one unit. It is absent if the order's offer is not known. */
export interface Item extends ItemQuantity {
  title: string;
  imageUrl?: string | null | undefined;
  price?: number;
  taxRate?: number | null;
}

interface BilledUpdate {
  kind: MailKind;
  order: OrderUpdate;
  items: readonly Item[];
  /** The order has ended, and its money goes back. */
  isRefunded: boolean;
}

/** The other mails name items without prices, so that buyers do not take them for a new bill. */
const withMoney: readonly MailKind[] = [
  'created',
  'payment-due',
  'extended',
  'paid',
  'fulfilled',
  'part-refunded',
  'closed',
];
const aboutParcel: readonly MailKind[] = ['address-missing', 'shipped', 'delivered'];

/** The units that a mail is about: those that a refund names, those in the parcel, or else the whole order. */
export function itemsOf(kind: MailKind, order: OrderUpdate, sale: OfferedSale | undefined): Item[] {
  if (order.part) return describeUnits(order.part.items ?? [], sale);
  const offer = aboutParcel.includes(kind) ? sale?.offer : undefined;
  const isGoods = ({ itemId }: ItemQuantity): boolean =>
    offer?.items.find((item) => item.itemId === itemId)?.kind === 'goods';
  const inParcel = offer?.keptUnits.filter(isGoods) ?? [];
  return describeUnits(inParcel.length > 0 ? inParcel : order.items, sale);
}

/** Leaves out the units whose item is not known. */
export function describeUnits(units: readonly ItemQuantity[], sale: OfferedSale | undefined): Item[] {
  const known = sale?.offer?.items ?? sale?.goods ?? [];
  return units.flatMap(({ itemId, quantity }) => {
    const item = known.find((one) => one.itemId === itemId);
    return item ? [{ ...item, quantity, title: oneLine(item.title) }] : [];
  });
}

/** A list of items without money. */
export const listOf = (items: readonly Item[], texts: MailTexts): Bill => ({
  items: items.map((item) => lineOf(item, texts)),
  sums: [],
  notes: [],
});

export function billOf(update: BilledUpdate, texts: MailTexts, language: string): Bill {
  const { kind, order, items } = update;
  if (!withMoney.includes(kind) || order.amount === 0) return listOf(items, texts);
  const money = (minorUnits: number): string => moneyFor(minorUnits, order.currency, language);
  const percent = (rate: number): string => percentFor(rate, language);
  // The tax figures count a chargeback as refunded.
  const tax = taxDetails(kind, order.chargedBack ? [] : (order.tax ?? []), language, { money, percent });
  const hasUnstatedTax = statesDeadline(kind) && items.some(({ taxRate }) => taxRate);
  const sums = { texts: texts.bill, language, money };
  return {
    title: order.part ? texts.bill.refund : texts.bill.ordered,
    items: items.map((item) => ({ ...lineOf(item, texts), ...pricesOf(item, sums) })),
    sums: order.part ? partSums(order.part, sums) : [...orderSums(order, sums), ...refundSums(update, sums)],
    notes: hasUnstatedTax ? [[texts.bill.inclTax]] : tax.map(([name, value]) => [`${name}:`, value]),
  };
}

interface Writing {
  texts: MailTexts['bill'];
  language: string;
  money: (minorUnits: number) => string;
}

const lineOf = ({ quantity, title, imageUrl }: Item, texts: MailTexts): Bill['items'][number] => ({
  text: texts.goods(quantity, title),
  ...(imageUrl && { imageUrl }),
});

function pricesOf({ price, quantity }: Item, { texts, money }: Writing): { price?: string; note?: string } {
  if (price === undefined) return {};
  return { price: money(price * quantity), ...(quantity > 1 && { note: texts.each(money(price)) }) };
}

/** The charges of an order, its price, and what its buyer really paid. */
function orderSums(order: OrderUpdate, { texts, language, money }: Writing): Bill['sums'] {
  const billed = billedOf(order);
  const format = ({ amount }: Money): string => money(amount);
  const sumOf = ({ name, text }: { name: string; text: string }) => ({ name, value: text });
  const charges = chargeRows(billed, language, format).map(sumOf);
  const charged = order.charges ? totalOfCharges(order.charges) : (order.shipping ?? 0);
  const subtotal = { name: texts.subtotal, value: money(order.money?.items ?? order.amount - charged) };
  return [
    ...(charges.length > 0 ? [subtotal, ...charges] : []),
    { name: texts.total, value: money(order.amount), isTotal: true },
    ...paymentRows(billed, language, format).map(sumOf),
  ];
}

function billedOf({ money, charges, shipping, currency }: OrderUpdate): Billed {
  if (money) return { money: moneyView(money, currency) };
  if (charges) return chargeFields(charges, currency);
  // An earlier release has sent the message.
  return shipping === undefined ? {} : { shipping: { amount: shipping, currency } };
}

function refundSums({ order, isRefunded }: BilledUpdate, { texts, money }: Writing): Bill['sums'] {
  if (!isRefunded) return [];
  const { returnedBefore = 0 } = order;
  return [
    ...(returnedBefore > 0 ? [{ name: texts.refundedBefore, value: money(returnedBefore) }] : []),
    { name: texts.refunded, value: money(finalRefundOf(order)), isTotal: true },
  ];
}

function partSums(part: NonNullable<OrderUpdate['part']>, { texts, language, money }: Writing): Bill['sums'] {
  const shipping = moneyTexts(language).charges.shipping.name;
  return [
    ...(part.shipping ? [{ name: shipping, value: money(part.shipping) }] : []),
    { name: texts.refunded, value: money(part.amount), isTotal: true },
  ];
}
