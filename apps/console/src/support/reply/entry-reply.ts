import type { Schemas } from '@floodgate/client';

export type Entry = Schemas['EntryOutcome'];

/** The reasons that describe a winner's order. That order has its own reply, which knows more. */
type OrderReason = 'awaiting-payment' | 'purchased' | 'expired' | 'payment-declined' | 'order-cancelled' | 'refunded';
export type EntryStatement = Exclude<Entry['reason'], OrderReason> | 'won';

/** What the buyer can still hope for, or must do. */
export type Outlook = 'still-active' | 'accept-price';

export interface EntryReply {
  statement: EntryStatement;
  outlook: Outlook | null;
}

const won = { statement: 'won', outlook: null } as const;

/** The outlook applies while the queue or raffle keeps the entry. One that is skipped at every turn has none. */
const replies: { [Reason in Entry['reason']]: EntryReply & { statement: Reason | 'won' } } = {
  'awaiting-payment': won,
  purchased: won,
  expired: won,
  'payment-declined': won,
  'order-cancelled': won,
  refunded: won,
  'awaiting-draw': { statement: 'awaiting-draw', outlook: 'still-active' },
  'awaiting-turn': { statement: 'awaiting-turn', outlook: 'still-active' },
  'sold-out': { statement: 'sold-out', outlook: 'still-active' },
  'not-drawn': { statement: 'not-drawn', outlook: 'still-active' },
  'not-enough-units': { statement: 'not-enough-units', outlook: 'still-active' },
  'missed-at-higher-price': { statement: 'missed-at-higher-price', outlook: 'still-active' },
  'request-changed': { statement: 'request-changed', outlook: 'still-active' },
  'part-costs-more': { statement: 'part-costs-more', outlook: 'still-active' },
  'price-changed': { statement: 'price-changed', outlook: 'accept-price' },
  'item-removed': { statement: 'item-removed', outlook: null },
  'limit-reached': { statement: 'limit-reached', outlook: null },
  'unpaid-limit-reached': { statement: 'unpaid-limit-reached', outlook: null },
  excluded: { statement: 'excluded', outlook: null },
  'buyer-blocked': { statement: 'buyer-blocked', outlook: null },
  'other-session': { statement: 'other-session', outlook: null },
  left: { statement: 'left', outlook: null },
  'sale-ended': { statement: 'sale-ended', outlook: null },
  'sale-cancelled': { statement: 'sale-cancelled', outlook: null },
};

/** Decides from the server's answer alone, so the random walks can check it against their own records. */
export function replyToEntry({ reason, isWaiting, orderId }: Entry): EntryReply {
  if (orderId !== null) return won;
  const { statement, outlook } = replies[reason];
  return { statement, outlook: isWaiting ? outlook : null };
}
