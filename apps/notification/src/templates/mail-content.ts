import { buyerLanguage, describeOrder, orderNumber, textTable } from '@floodgate/client';
import type { MessageSettingsView, Seller, ShopTerms } from '@floodgate/contracts';
import { entryLink } from './entry-link.js';
import { queueTexts } from './queue-texts.js';
import { raffleTexts } from './raffle-texts.js';
import type { OfferedSale } from '../sale/offer.client.js';
import type { Checkout } from '../sale/sale.store.js';
import { chinese } from './chinese.js';
import { english } from './english.js';
import {
  statesDeadline,
  type MailKind,
  type MailTexts,
  type OrderUpdate,
  type SaleUpdate,
  type Wording,
} from './mail-texts.js';
import { billOf, describeUnits, itemsOf, type Bill } from './mail-bill.js';
import { dayFor, moneyFor, oneLine, shortTimeFor, subjectFor, timeFor } from './mail-formats.js';
import { factsOf, finalRefundOf } from './order-facts.js';

/**
 * What a message to a buyer says, in its parts. All of it is plain text. Mails are stored until they are sent, also across an
 * upgrade, so each new field is optional. The shop's look and the delivery address are added when the mail is sent.
 */
export interface MailContent {
  subject: string;
  heading: string;
  /** A code to type, below the heading. */
  code?: string;
  sentences: string[];
  /** What the mail is about, one line for each item. They are shown if there is no `bill`. */
  goods: string[];
  bill?: Bill;
  /** Names and values, such as the order's number. */
  details: [name: string, value: string][];
  button: { label: string; link: string } | null;
  /** What the buyer shows when collecting the order: its number, and its id as a QR code. Absent: there is nothing to show. */
  shown?: { label: string; orderId: string };
  /** Why the buyer gets this mail, and the link that stops such mails. Absent in mails about orders. */
  stop?: { reason: string; label: string; link: string };
  /** The sale whose shop sends the mail. */
  saleId?: string;
  /** The mail shows the picture of this item, or else that of the sale. */
  picture?: { itemId: string | null };
  /** Who has sold the order. Absent: the mail names the shop as it is today. */
  seller?: Seller;
  /** The terms that the buyer has agreed to. Only the confirmation of an order has them. */
  terms?: ShopTerms;
  /** Where the mail's link to the terms leads. Null: the order has none. Absent: the shop's terms of today. */
  termsUrl?: string | null;
  /** The order whose delivery address the mail shows. */
  addressOf?: string;
  /** The order whose recipient the email is about. It shows the contact details too, and waits until it has them. */
  savedRecipientOf?: string;
  /** The order that the button opens without a login. Its token is added when the email is sent, so that it's never stored. */
  linkedOrder?: string | undefined;
  /** The order that the email asks the buyer to pay for. */
  orderToPay?: string;
}

export const mailTexts = textTable('mails', { en: english, 'zh-CN': chinese });

/** Who reads a message, and where. */
type Reader = MessageSettingsView;

/** Whether it is an IANA time zone, such as `Europe/Berlin`. `+01:00` is none: its clocks would never change. */
export function isTimeZone(name: string): boolean {
  try {
    // Throws for an unknown name.
    return new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone !== '' && /^[A-Z]/.test(name);
  } catch {
    return false;
  }
}

/** @param link the page with the buyer's order, with `{orderId}` and `{saleId}` in it; null: none is configured */
export function mailOf(
  kind: MailKind,
  order: OrderUpdate,
  sale: OfferedSale | undefined,
  reader: Reader,
  link: string | null,
): MailContent {
  const texts = mailTexts(reader.language);
  const { heading, sentences, isToCollect, isRefunded } = wordsOf(kind, order, sale, reader);
  const items = itemsOf(kind, order, sale);
  const goods = items.map(({ quantity, title }) => texts.goods(quantity, title));
  const about = `${goods[0] ?? `${texts.names.order} ${orderNumber(order.rid)}`}${goods.length > 1 ? ' …' : ''}`;
  const page = orderPageOf(link, kind === 'replaced' ? (order.replacedBy ?? order.rid) : order.rid);
  // An order that is paid at the counter binds its buyer from the start.
  const isConfirmation = kind === 'paid' || (kind === 'created' && isToCollect);
  const terms = isConfirmation && (sale?.offer?.terms ?? order.terms);
  const orderedAtMs = isConfirmation && sale?.offer?.createdAtMs;
  const deadline = statesDeadline(kind)
    ? deadlineOf(kind === 'created' ? null : heading, order, isToCollect, reader)
    : null;
  const isWin = statesDeadline(kind) && (order.won || order.fromQueue);
  const button = buttonOf(kind, order, isToCollect);
  return {
    ...senderOf(order, sale),
    subject: deadline === null ? subjectFor(heading, about, reader) : `${deadline} – ${about}`,
    heading,
    sentences: [...sentences, ...(isWin ? [texts.mayDecline] : []), ...(page === null ? [texts.noLink] : [])],
    goods,
    bill: billOf({ kind, order, items, isRefunded }, texts, reader.language),
    details: [
      ...orderDetails(order, sale, reader),
      ...(orderedAtMs ? [[texts.names.orderedOn, dayFor(orderedAtMs, reader)] satisfies Detail] : []),
    ],
    button: page === null ? null : { label: texts.buttons[button], link: page },
    ...(button === 'pay' && { orderToPay: order.rid }),
    ...(isToCollect && { shown: { label: texts.show, orderId: order.rid } }),
    ...(hasOrderLink(kind, order, page) && { linkedOrder: order.rid }),
    ...(terms && { terms }),
    ...(showsAddress(kind, sale) && { addressOf: order.rid }),
  };
}

/**
 * Points an email that asks for payment at the shop's own checkout. The shop logs its customer in, so the link gets no token. If only the
 * shop takes the payment but has no such link, the email says where to pay, and its button just shows the order.
 */
export function withCheckout(content: MailContent, { url, isPaidInShop }: Checkout, language: string): MailContent {
  if (!content.orderToPay) return content;
  const { buttons, noLink, payInShop } = mailTexts(language);
  const link = orderPageOf(url, content.orderToPay);
  if (!link) {
    const button = content.button && { ...content.button, label: buttons.order };
    return isPaidInShop ? { ...content, sentences: [...content.sentences, payInShop], button } : content;
  }
  const sentences = content.sentences.filter((sentence) => sentence !== noLink);
  return { ...content, sentences, button: { label: buttons.pay, link }, linkedOrder: undefined };
}

/** The news, by default the win, and the deadline, if the buyer has to act. They lead the subject because phones cut off its end. */
function deadlineOf(
  news: string | null,
  { won, amount, payByMs }: OrderUpdate,
  isToCollect: boolean,
  reader: Reader,
): string | null {
  if (payByMs === null || (amount === 0 && !isToCollect)) return null;
  const outcome = news ?? (won ? raffleTexts : queueTexts)(reader.language).won;
  return mailTexts(reader.language).deadlines[isToCollect ? 'collect' : 'pay'](outcome, shortTimeFor(payByMs, reader));
}

/** Only the storefront gets a winner's token. A shop's own page wouldn't remove it from the URL, where its analytics would record it. */
const hasOrderLink = (kind: MailKind, { rid, won, fromQueue }: OrderUpdate, page: string | null): boolean =>
  statesDeadline(kind) && Boolean(won || fromQueue) && page !== null && page.endsWith(`/#/orders?id=${rid}`);

type Detail = MailContent['details'][number];

/** The storefront's list of orders needs no placeholder: it shows the order that `id` names. */
export function orderPageOf(link: string | null, orderId: string): string | null {
  const template = link?.endsWith('/#/orders') ? `${link}?id={orderId}` : link;
  return template?.replaceAll('{orderId}', orderId).replaceAll('{saleId}', saleIdOf(orderId)) ?? null;
}

const saleIdOf = (orderId: string): string => orderId.split('.', 1)[0]!;

type Sender = Pick<MailContent, 'saleId' | 'seller' | 'termsUrl'>;

/** The shop that sends a mail about this order, and the seller and the terms of its offer. */
export function senderOf({ rid, terms }: Pick<OrderUpdate, 'rid' | 'terms'>, sale: OfferedSale | undefined): Sender {
  const seller = sale?.offer?.seller;
  return {
    saleId: saleIdOf(rid),
    ...(seller && { seller }),
    termsUrl: (sale?.offer?.terms ?? terms)?.url ?? null,
  };
}

/** What each mail about an order names. */
export function orderDetails(
  {
    rid,
    reference,
    shopOrderNumber,
  }: Pick<OrderUpdate, 'rid'> & Partial<Pick<OrderUpdate, 'reference' | 'shopOrderNumber'>>,
  sale: OfferedSale | undefined,
  reader: Reader,
): Detail[] {
  const { names } = mailTexts(reader.language);
  const number = orderNumber(rid);
  const inShop = shopOrderNumber ?? reference;
  const order: Detail = [names.order, inShop ? `${oneLine(inShop)} (${number})` : number];
  return sale ? [order, [names.sale, oneLine(sale.title)]] : [order];
}

function buttonOf(kind: MailKind, order: OrderUpdate, isToCollect: boolean): keyof MailTexts['buttons'] {
  if (kind === 'address-missing') return 'address';
  if (statesDeadline(kind) && order.amount > 0 && !isToCollect) return 'pay';
  return kind === 'fulfilled' && !order.handedOver ? 'codes' : 'order';
}

function showsAddress(kind: MailKind, sale: OfferedSale | undefined): boolean {
  if (kind === 'shipped' || kind === 'delivered') return true;
  return kind === 'paid' && !sale?.isPickup && (sale?.offer?.items.some((item) => item.kind === 'goods') ?? false);
}

function partFor({ part, shipping, lines }: OrderUpdate): Wording['partFor'] {
  if (part?.shipping) return part.items ? 'itemsAndShipping' : 'shipping';
  if (!part?.items) return 'amount';
  return shipping && lines?.every(({ ordered, refunded }) => refunded === ordered) ? 'allItems' : 'items';
}

/** The order's state in the words of the pages, and what only this mail says. */
function wordsOf(
  kind: MailKind,
  order: OrderUpdate,
  sale: OfferedSale | undefined,
  reader: Reader,
): Pick<MailContent, 'heading' | 'sentences'> & { isToCollect: boolean; isRefunded: boolean } {
  const money = (minorUnits: number): string => moneyFor(minorUnits, order.currency, reader.language);
  const { status, title, details } = describeOrder(factsOf(kind, order, sale), buyerLanguage([reader.language]), {
    time: (time) => timeFor(Date.parse(time), reader),
    money: ({ amount }) => money(amount),
  });
  const isRefunded = status === 'refunded';
  const taken = order.taken ?? order.amount;
  const returned = order.part?.amount ?? finalRefundOf(order);
  const isAfterEnd = kind === 'part-refunded' && order.state === 'RELEASED';
  // The letter for an ended order calls this sum a full refund, which it isn't after a chargeback.
  const returnedInAll = isAfterEnd ? returned : (order.returned ?? (order.chargedBack ? returned : taken));
  const texts = mailTexts(reader.language);
  const payBy = order.payByMs === null ? null : timeFor(order.payByMs, reader);
  const { heading = title.replace(/[.。]$/, ''), sentences } = texts.letters[isAfterEnd ? 'closed' : kind]({
    order,
    amount: money(taken),
    returned: money(returned),
    returnedInAll: returnedInAll > returned ? money(returnedInAll) : null,
    partFor: partFor(order),
    isFree: taken === 0,
    isRefunded,
    replacedBy: order.replacedBy === undefined ? null : orderNumber(order.replacedBy),
    isPickup: sale?.isPickup ?? false,
    payBy,
    at: timeFor(order.returnedAtMs ?? order.updatedAtMs, reader),
  });
  const described = details.map(oneLine);
  // Why an order has ended comes before what happens to its money.
  const chargedBack = order.chargedBack ? [texts.chargedBack(money(order.chargedBack))] : [];
  const all = kind === 'closed' ? [...described, ...chargedBack, ...sentences] : [...sentences, ...described];
  const isToCollect = status === 'to-collect';
  if (kind === 'payment-due' || kind === 'extended') return { heading, sentences: all, isToCollect, isRefunded };
  if (order.fromQueue) {
    const { won, checkOutBy } = queueTexts(reader.language);
    const isToPay = taken > 0 && !isToCollect && payBy !== null;
    const next = isToPay ? [checkOutBy(money(taken), payBy), ...described] : all;
    return { heading: won, sentences: [...next, ...soldOutNotice(order, sale, reader)], isToCollect, isRefunded };
  }
  if (!order.won) return { heading, sentences: all, isToCollect, isRefunded };
  const { won, orNext } = raffleTexts(reader.language);
  return {
    heading: won,
    sentences: order.amount > 0 && order.passesOn ? [...all, orNext] : all,
    isToCollect,
    isRefunded,
  };
}

/** Names what a partial cart did not get. The order's offer has only the ordered items, so the titles come from the sale. */
function soldOutNotice({ soldOut = [] }: OrderUpdate, sale: OfferedSale | undefined, { language }: Reader): string[] {
  const items = describeUnits(soldOut, sale && { saleId: sale.saleId, title: sale.title, goods: sale.goods });
  const lines = items.map(({ quantity, title }) => mailTexts(language).goods(quantity, title));
  return lines.length > 0 ? [queueTexts(language).soldOut(lines)] : [];
}

/** @param link the sale's page; null: none is configured */
export function saleMailOf(update: SaleUpdate, reader: Reader, link: string | null): MailContent {
  const { kind, saleId, opensAtMs, toldOpensAtMs } = update;
  const texts = mailTexts(reader.language);
  const times = { opensAt: timeFor(opensAtMs, reader), told: timeFor(toldOpensAtMs, reader) };
  const { heading, sentences } = texts.saleLetters[kind](times);
  const title = oneLine(update.title);
  return {
    saleId,
    subject: subjectFor(heading, title, reader),
    heading,
    sentences,
    goods: [title],
    picture: { itemId: null },
    details: [],
    button: kind === 'moved' && link !== null ? { label: texts.buttons.sale, link: entryLink(link, saleId) } : null,
  };
}
