import { moneyText, type Schema, type TimelineView } from '@floodgate/contracts';
import type { Call, Result } from '../command/command.js';
import { Failure } from '../failure.js';
import { mailListOf } from '../mails/mail-commands.js';
import { pairs } from '../output/table.js';
import { withActs } from './order-acts.js';
import { timelineLines } from './timeline-lines.js';

type Entry = Schema<'EntryOutcome'>;

const reasons: Record<Entry['reason'], string> = {
  'awaiting-payment': 'won, and has not paid yet',
  purchased: 'won, and the order is confirmed',
  expired: 'won, but missed the deadline',
  'payment-declined': 'won, but the payment was declined',
  'order-cancelled': 'won, but the order was cancelled',
  refunded: 'won, and was later refunded',
  'awaiting-draw': 'the draw has not taken place yet',
  'awaiting-turn': 'their turn has not come yet',
  'sold-out': 'sold out before their turn',
  'not-drawn': 'not drawn',
  'not-enough-units': 'asked for more than was left',
  'price-changed': 'has not accepted the new price',
  'missed-at-higher-price': 'had not accepted the new price when their turn came',
  'request-changed': 'asked for an item after it had sold out',
  'part-costs-more': 'the available items cost more than they accepted',
  'limit-reached': 'skipped because of a purchase limit',
  'unpaid-limit-reached': 'skipped because of too many unpaid orders',
  excluded: 'excluded from this sale by the merchant',
  'buyer-blocked': 'skipped because the account was blocked',
  'other-session': 'already bought in another session',
  left: 'withdrew their entry',
  'item-removed': 'the shop removed the stock they wanted',
  'sale-ended': 'the sale ended before their turn',
  'sale-cancelled': 'the sale was cancelled',
};

/** A person's orders, and each of their entries with its outcome and emails. */
export async function explainPerson(
  gateway: Call['gateway'],
  accountId: string,
  query: { saleId: string | undefined; merchantId: string | undefined },
): Promise<Result> {
  const story = await gateway.call('tellPerson', { path: { accountId }, query });
  const { shopMerchantIds: shops = [] } = story;
  if (shops.length > 1 && !query.saleId && !query.merchantId)
    return {
      value: story,
      lines: [`several shops have a customer ${accountId}; add --merchant with one of: ${shops.join(', ')}`],
    };
  const entries = [];
  for (const entry of story.entries ?? []) entries.push({ ...entry, emails: await emailsOf(gateway, entry) });
  if (entries.length === 0) return { value: story, lines: await eventLines(gateway, story) };
  const details = entries.flatMap(({ emails, ...entry }) => [
    '',
    ...entryLines(entry),
    ...(emails ? mailListOf(emails).lines : ['the status of their emails is unavailable right now']),
  ]);
  return { value: { ...story, entries }, lines: [...(await eventLines(gateway, story)), ...details] };
}

/** The same for a merchant's own sale, without the emails. */
export async function explainEntrant(gateway: Call['gateway'], id: string, accountId: string): Promise<Result> {
  const value = await gateway.call('lookUpEntrant', { path: { id }, body: { accountId } });
  const lines: string[] = [];
  for (const story of value.items)
    lines.push(
      ...(await eventLines(gateway, story as TimelineView)),
      ...(story.entries ?? []).flatMap((entry) => ['', ...entryLines(entry)]),
    );
  return { value, lines: value.isFound ? lines : [`${accountId} has no entry or order in this sale`, ...lines] };
}

/** Next to an entry's actual reason, general facts about the sale would suggest other ones. */
async function eventLines(gateway: Call['gateway'], story: TimelineView): Promise<string[]> {
  const events = story.events.filter(({ orderId }) => orderId !== null || !story.entries?.length);
  return timelineLines({ ...story, events: await withActs(gateway, events) });
}

function entryLines({ kind, saleId, saleTitle, items, maxTotal, rank, reason, isWaiting, orderId }: Entry): string[] {
  const request = items.map(
    ({ quantity, title, soldOut, ahead }) =>
      `${quantity} x ${title}${soldOut ? ' (sold out)' : ''}${ahead === undefined ? '' : `, ${ahead} ahead`}`,
  );
  return pairs([
    [kind, `${saleTitle} (${saleId})`],
    ['outcome', `${reasons[reason]}${isWaiting ? '; still waiting' : ''}`],
    ...request.map((item) => ['asked for', item] as const),
    ...(maxTotal ? [['accepted', moneyText(maxTotal)] as const] : []),
    ...(rank ? [['rank', String(rank)] as const] : []),
    ...(orderId ? [['order', orderId] as const] : []),
  ]);
}

/** Null if they can't be read, which must not hide the outcome. */
async function emailsOf(
  gateway: Call['gateway'],
  { accountId, saleId, orderId }: Entry,
): Promise<Schema<'BuyerMails'> | null> {
  try {
    const ofSales = await gateway.call('listPersonMails', { path: { accountId } });
    const ofOrder = orderId ? (await gateway.call('listOrderMails', { path: { id: orderId } })).items : [];
    return { ...ofSales, items: [...ofSales.items.filter((mail) => mail.saleId === saleId).reverse(), ...ofOrder] };
  } catch (error) {
    if (error instanceof Failure) return null;
    throw error;
  }
}
