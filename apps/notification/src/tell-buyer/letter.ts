import { buyerLanguage, describeOrder, orderNumber, textTable } from '@floodgate/client';
import { currencyDecimals, type MessageLanguage, type MessageSettingsView } from '@floodgate/contracts';
import { raffleTexts } from '../raffle/raffle-texts.js';
import type { SaleFacts } from '../sale/sale.store.js';
import { chinese } from './chinese.js';
import { english } from './english.js';
import type { LetterKind, OrderNews, SaleNews, Wording } from './letter-texts.js';
import { moneyDetails } from './money-details.js';
import { factsOf } from './order-facts.js';
import { taxDetails } from './tax-details.js';
import QuickLRU from 'quick-lru';

/** A message to a buyer in its parts, from which the mail's text and HTML are made. All of it is plain text. */
export interface Letter {
  subject: string;
  heading: string;
  /** A code to type, below the heading. */
  code?: string;
  sentences: string[];
  /** What the order contains, one line for each item. */
  goods: string[];
  /** Names and values, such as the order's number. */
  details: [name: string, value: string][];
  button: { label: string; link: string } | null;
  /** What the buyer shows when collecting the order: its number, and its id as a QR code. Absent: there is nothing to show. */
  shown?: { label: string; orderId: string };
  /** Why the buyer gets this mail, and the link that stops such mails. Absent in mails about orders. */
  stop?: { reason: string; label: string; link: string };
}

export const letterTexts = textTable('mails', { en: english, 'zh-CN': chinese });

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
export function letterOf(
  kind: LetterKind,
  order: OrderNews,
  sale: SaleFacts | undefined,
  reader: Reader,
  link: string | null,
): Letter {
  const texts = letterTexts(reader.language);
  const { heading, sentences, isToCollect } = wordsOf(kind, order, sale, reader);
  const number = orderNumber(order.rid);
  const goods = goodsOf(order, sale, reader);
  const saleId = order.rid.split('.', 1)[0]!;
  const page = link?.replaceAll('{orderId}', order.rid).replaceAll('{saleId}', saleId) ?? null;
  const isToPay = kind === 'created' && order.amount > 0 && !isToCollect;
  const button = isToPay ? 'pay' : kind === 'fulfilled' && !order.handedOver ? 'codes' : 'order';
  return {
    subject: goods.length === 0 ? heading : `${heading}: ${goods[0]}${goods.length === 1 ? '' : ' …'}`,
    heading,
    sentences: page === null ? [...sentences, texts.noLink] : sentences,
    goods,
    details: [
      ...(sale ? [[texts.names.sale, oneLine(sale.title)] as [string, string]] : []),
      ...moneyDetails(order, reader.language, texts.names.amount, ({ amount, currency }) =>
        moneyFor(amount, currency, reader.language),
      ),
      ...taxDetails(kind, order.tax ?? [], reader.language, {
        money: (minorUnits) => moneyFor(minorUnits, order.currency, reader.language),
        percent: (rate) => percentFormat(reader.language, '').format(rate / 100),
      }),
      ...(order.parcel?.to ? [[texts.names.to, oneLine(order.parcel.to)] as [string, string]] : []),
      [texts.names.order, order.reference ? `${oneLine(order.reference)} (${number})` : number],
      ...(kind === 'created' || kind === 'paid' ? termsDetail(sale?.terms ?? order.terms, reader) : []),
    ],
    button:
      page === null ? null : { label: texts.buttons[kind === 'address-missing' ? 'address' : button], link: page },
    ...(isToCollect ? { shown: { label: texts.show, orderId: order.rid } } : {}),
  };
}

/** The units that a letter is about: those that a refund names, or else the whole order. */
function goodsOf(order: OrderNews, sale: SaleFacts | undefined, { language }: Reader): string[] {
  return (order.part?.items ?? order.items).flatMap(({ itemId, quantity }) => {
    const item = sale?.goods?.find((one) => one.itemId === itemId);
    return item ? [letterTexts(language).goods(quantity, oneLine(item.title))] : [];
  });
}

function partFor({ part, shipping, lines }: OrderNews): Wording['partFor'] {
  if (part?.shipping) return part.items ? 'itemsAndShipping' : 'shipping';
  if (!part?.items) return 'amount';
  return shipping && lines?.every(({ ordered, refunded }) => refunded === ordered) ? 'allItems' : 'items';
}

function termsDetail(terms: OrderNews['terms'], { language }: Reader): Letter['details'] {
  const { names } = letterTexts(language);
  return terms ? [[names.terms, oneLine(terms.version ? `${terms.url} (${terms.version})` : terms.url)]] : [];
}

/** The order's state in the words of the pages, and what only this letter says. */
function wordsOf(
  kind: LetterKind,
  order: OrderNews,
  sale: SaleFacts | undefined,
  reader: Reader,
): Pick<Letter, 'heading' | 'sentences'> & { isToCollect: boolean } {
  const money = (minorUnits: number): string => moneyFor(minorUnits, order.currency, reader.language);
  const { status, title, details } = describeOrder(factsOf(kind, order, sale), buyerLanguage([reader.language]), {
    time: (time) => timeFor(Date.parse(time), reader),
    money: ({ amount }) => money(amount),
  });
  const taken = order.taken ?? order.amount;
  const returned = order.part?.amount ?? taken - (order.returnedBefore ?? 0);
  const returnedInAll = order.returned ?? taken;
  const { heading = title.replace(/[.。]$/, ''), sentences } = letterTexts(reader.language).letters[kind]({
    order,
    amount: money(taken),
    returned: money(returned),
    returnedInAll: returnedInAll > returned ? money(returnedInAll) : null,
    partFor: partFor(order),
    isFree: taken === 0,
    isRefunded: status === 'refunded',
    replacedBy: order.replacedBy === undefined ? null : orderNumber(order.replacedBy),
    isPickup: sale?.isPickup ?? false,
    payBy: order.payByMs === null ? null : timeFor(order.payByMs, reader),
    at: timeFor(order.returnedAtMs ?? order.updatedAtMs, reader),
  });
  const refunded = order.part?.items ? goodsOf(order, sale, reader) : [];
  if (refunded.length > 0) sentences.push(letterTexts(reader.language).refundedGoods(refunded));
  const described = details.map(oneLine);
  // Why an order has ended comes before what happens to its money.
  const all = kind === 'closed' ? [...described, ...sentences] : [...sentences, ...described];
  const isToCollect = status === 'to-collect';
  if (!order.won) return { heading, sentences: all, isToCollect };
  const { won, orNext } = raffleTexts(reader.language);
  return { heading: won, sentences: order.amount > 0 ? [...all, orNext] : all, isToCollect };
}

export function saleLetterOf({ kind, title, opensAtMs, toldOpensAtMs }: SaleNews, reader: Reader): Letter {
  const times = { opensAt: timeFor(opensAtMs, reader), told: timeFor(toldOpensAtMs, reader) };
  const { heading, sentences } = letterTexts(reader.language).saleLetters[kind](times);
  return {
    subject: `${heading}: ${oneLine(title)}`,
    heading,
    sentences,
    goods: [],
    details: [[letterTexts(reader.language).names.sale, oneLine(title)]],
    button: null,
  };
}

/**
 * Replaces control characters, and those that change the direction of the text after them: a title must not imitate a line of ours, or
 * turn it around.
 */
export const oneLine = (text: string): string =>
  text.replaceAll(/[\p{Cc}\u2028\u2029\u202A-\u202E\u2066-\u2069]+/gu, ' ').trim();

/**
 * Keeps the formats that were used last. Making one takes 60 times as long as using it, and each order needs three.
 * @param make a format for a language, and a time zone or currency
 */
function keptFormats<Format>(
  make: (language: MessageLanguage, name: string) => Format,
): (language: MessageLanguage, name: string) => Format {
  const formats = new QuickLRU<string, Format>({ maxSize: 500 });
  return (language, name) => {
    const key = `${language} ${name}`;
    const format = formats.get(key) ?? make(language, name);
    formats.set(key, format);
    return format;
  };
}

const timeFormat = keptFormats(
  (language, timeZone) =>
    new Intl.DateTimeFormat(language === 'en' ? 'en-GB' : language, {
      timeZone,
      weekday: 'long',
      day: 'numeric',
      month: 'long',
      hour: '2-digit',
      minute: '2-digit',
      hourCycle: 'h23',
      timeZoneName: 'short',
    }),
);

const decimalsOf = (currency: string): number => currencyDecimals.get(currency) ?? 2;
const moneyFormat = keptFormats((language, currency) => {
  const digits = decimalsOf(currency);
  const decimals = { minimumFractionDigits: digits, maximumFractionDigits: digits };
  return new Intl.NumberFormat(language, { style: 'currency', currency, ...decimals });
});

const percentFormat = keptFormats(
  (language) => new Intl.NumberFormat(language, { style: 'percent', maximumFractionDigits: 3 }),
);

/** For example `Tuesday 22 December at 19:32 CET`. */
export const timeFor = (ms: number, { language, timeZone }: Reader): string =>
  timeFormat(language, timeZone).format(ms);

/** For example `£12.34`, always with the currency's own number of decimals. */
const moneyFor = (amount: number, currency: string, language: MessageLanguage): string =>
  moneyFormat(language, currency).format(amount / 10 ** decimalsOf(currency));
