import { because, type MailCheck } from '@floodgate/contracts';
import { passedRow, type Row } from './check-rows.js';
import type { Sale } from '../sale.js';

export interface MailFacts extends MailCheck {
  /** The entries of a raffle so far; 0 for other sales, and once the raffle is drawn. */
  entries: number;
}

/**
 * Whether the sale's mails can leave. These rows only warn, because a sale also works without mail.
 * @param mail null if the notification service does not answer, which the row `alerts` reports
 */
export function mailRows(sale: Sale, mail: MailFacts | null): Row[] {
  if (!mail) return [];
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
