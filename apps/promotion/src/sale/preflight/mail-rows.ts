import { because, isFirstCome, type MailCheck } from '@floodgate/contracts';
import { passedRow, type Row } from './check-rows.js';
import type { Sale } from '../sale.js';

export interface MailFacts extends MailCheck {
  /** The entries of a raffle so far; 0 for other sales, and once the raffle is drawn. */
  entries: number;
  /** How many waiting buyers were checked for an address. */
  sampled?: number;
}

/**
 * Whether the sale's mails can leave. These rows only warn, because a sale also works without mail.
 * @param mail null if the notification service does not answer, which the row `alerts` reports
 */
export function mailRows(sale: Sale, mail: MailFacts | null): Row[] {
  if (!mail) return [];
  // The buyers of a first-come sale are on its page when they get their order.
  return [...(isFirstCome(sale) ? [] : [winnersRow(sale, mail)]), ...deliveryRows(sale, mail)];
}

function winnersRow({ shop }: Sale, { sendsMail, sampled = 0, unreachable, lacksAddresses }: MailFacts): Row {
  if (shop?.notifiesWinners) return passedRow('winners', 'The shop notifies winners itself.');
  if (!sendsMail) return passedRow('winners', null, 'winners-not-notified');
  if (unreachable) return passedRow('winners', null, because('entrants-without-email', { unreachable, sampled }));
  // A shop with its own checkout has its own login, and only an entry shows what its tokens contain.
  if (shop?.checkoutUrl && lacksAddresses && sampled === 0) return passedRow('winners', null, 'no-email-seen');
  return passedRow('winners', 'Winners are emailed if their login includes an address.');
}

function deliveryRows(sale: Sale, mail: MailFacts): Row[] {
  if (!mail.sendsMail) return sale.shop?.termsUrl ? [passedRow('mail', null, 'terms-without-mail')] : [];
  const rows = [mail.isDown ? passedRow('mail', null, 'mails-wait') : passedRow('mail', 'Buyer emails are enabled.')];
  return mail.lists ? [...rows, listsRow(sale, mail.lists, mail.entries)] : rows;
}

function listsRow(sale: Sale, lists: NonNullable<MailCheck['lists']>, entries: number): Row {
  const { reminders, roomForReminders, roomForResults } = lists;
  const losers = entries - sale.items.reduce((units, { quota }) => units + quota, 0);
  const short = {
    reminders: reminders > roomForReminders ? { room: roomForReminders, needed: reminders } : null,
    results: roomForResults !== null && losers > roomForResults ? { room: roomForResults, needed: losers } : null,
  };
  if (short.reminders || short.results) return passedRow('bulk-mail', null, because('bulk-mail-too-slow', short));
  const results = roomForResults === null ? '' : ` ${roomForResults} raffle results can be sent in time.`;
  const detail = `Reminders: ${reminders} waiting, room for ${roomForReminders}.${results}`;
  return passedRow('bulk-mail', detail);
}
