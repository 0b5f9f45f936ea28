import { chineseTime, formatMoney, orderNumber, type Language, type Schemas } from '@floodgate/client';
import { remaining, type Order } from '../../orders/order.js';
import { itemsText } from '../../orders/timeline-texts.js';
import { replyToEntry, type Entry } from './entry-reply.js';
import { entryWords } from './entry-texts.js';
import { letterWords } from './letter-texts.js';
import { orderWords, type Facts } from './order-reply-texts.js';
import { replyToOrder, type NeedsRecipient } from './order-reply.js';

type StoryEvent = Schemas['StoryEvent'];

/** How the buyer reads words and times. */
export interface Reader {
  language: Language;
  timeZone?: string | undefined;
}

/** A message to the buyer that explains what became of the order. */
export function letterOnOrder(order: Order, reader: Reader, needsRecipient: NeedsRecipient = false): string {
  const { language } = reader;
  const t = orderWords[language];
  const { statement, money, refund, notes } = replyToOrder(order, needsRecipient);
  const time = (iso: string | null | undefined): string | null => (iso ? timeFor(reader, iso) : null);
  const labels = (order.parcels ?? []).map(({ carrier, trackingNumber }) =>
    [carrier, trackingNumber].filter(Boolean).join(' '),
  );
  const facts: Facts = {
    items: itemsText(remaining(order), language),
    sale: order.sale.title,
    amount: formatMoney(order.amount, language),
    refund: formatMoney(refund, language),
    reserved: timeFor(reader, order.reservedAt),
    payBy: time(order.payBy),
    refundedAt: time(order.refund?.madeAt),
    collectedAt: time(order.handedOverAt),
    tracking: labels.filter(Boolean).join(', ') || null,
    replacement: order.replacedBy ? orderNumber(order.replacedBy) : null,
  };
  const sentences = [
    t.statements[statement](facts),
    money && t.money[money](facts),
    ...notes.map((note) => t.notes[note]),
  ];
  return letter(sentences, reader, order.recipient?.name);
}

/** A message to an entrant who has no order. */
export function letterOnEntry(entry: Entry, reader: Reader): string {
  const t = letterWords[reader.language];
  const { kind, items, rank, chance } = entry;
  const { statement, outlook } = replyToEntry(entry);
  const soldOut = items.filter((item) => item.soldOut);
  const prospects = [
    ...(soldOut.length > 0 ? soldOut : items).map(({ title, ahead }) => ahead !== undefined && t.ahead(title, ahead)),
    chance && t.chances[chance],
  ];
  const sentences = [
    t.joined(entry, itemsText(entry, reader.language)),
    // A queue's rank counts the buyers of all items, so it would contradict the position on the buyer's page.
    kind === 'raffle' && rank !== null && t.number(rank),
    entryWords[reader.language][statement][1],
    outlook && t.outlooks[outlook],
    ...(outlook === 'still-active' ? prospects : []),
  ];
  return letter(sentences, reader);
}

/** A message to somebody who has neither an order nor an entry in a sale, so that their request is unknown. */
export function letterWithoutRecord(events: readonly StoryEvent[], sale: string, reader: Reader): string {
  const t = letterWords[reader.language];
  if (events.some(({ isExcluded }) => isExcluded)) return letter([t.noOrder(sale), t.excluded], reader);
  const own = events.find(({ about }) => about?.kind === 'line')?.about?.number;
  const items = (kind: NonNullable<StoryEvent['about']>['kind']) =>
    events.flatMap(({ at, about }) => (about?.kind === kind && about.title ? [{ at, title: about.title }] : []));
  const winners = own === undefined ? [] : events.flatMap(({ lastPlace }) => lastPlace ?? []);
  const ahead = winners.filter(({ rank, number }) => (rank ?? number) < own!);
  const soldOut = items('sold-out');
  const left = items('never-sold-out');
  const sentences = [
    t.noOrder(sale),
    own !== undefined && t.line,
    ...soldOut.map(({ at, title }) => at && t.soldOut(title, timeFor(reader, at))),
    ...left.map(({ title }) => t.neverSoldOut(title)),
    ...ahead.map(({ title }) => t.notReached(title)),
    winners.some(({ rank, number }) => (rank ?? number) > own!) && t.higherNumber,
    own === undefined && (left.length > 0 || soldOut.length === 0) && t.unrecorded,
  ];
  return letter(sentences, reader);
}

function letter(
  sentences: readonly (string | false | null | undefined)[],
  { language }: Reader,
  name?: string,
): string {
  const t = letterWords[language];
  return [t.hello(name ?? null), sentences.filter(Boolean).join(t.space), t.bye].join('\n\n');
}

function timeFor({ language, timeZone }: Reader, iso: string): string {
  const format = new Intl.DateTimeFormat(language === 'en' ? 'en-GB' : language, {
    day: 'numeric',
    month: 'long',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
    timeZoneName: 'short',
    ...(timeZone ? { timeZone } : {}),
  });
  return language === 'zh-CN' ? chineseTime(format, Date.parse(iso)) : format.format(Date.parse(iso));
}
