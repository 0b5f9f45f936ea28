import type { MailCheck, PreflightView } from '@floodgate/contracts';
import type { Sale } from '../sale.js';

type Row = PreflightView['rows'][number];

export interface MailFacts extends MailCheck {
  /** The entries of a raffle so far; 0 for other sales, and once the raffle is drawn. */
  entries: number;
}

const advice =
  'Operators can raise REMINDERS_PER_SECOND, BULK_MAILS_PER_HOUR or BULK_MAILS_PER_DAY, if the mail server allows it.';

/**
 * Whether the sale's mails can leave. These rows only warn, because a sale also works without mail.
 * @param mail null if the notification service does not answer, which the row `alerts` reports
 */
export function mailRows(sale: Sale, mail: MailFacts | null): Row[] {
  if (!mail) return [];
  if (!mail.sendsMail) return sale.shop?.termsUrl ? [rowOf('mail', '', [termsWithoutMail])] : [];
  const down = mail.isDown ? ['A mail server takes no mails at the moment, so mails wait.'] : [];
  const rows = [rowOf('mail', 'Buyers get mails.', down)];
  return mail.lists ? [...rows, listsRow(sale, mail.lists, mail.entries)] : rows;
}

const termsWithoutMail =
  'The shop has terms, but this platform sends no mail to buyers: they get no confirmation of an order or of a withdrawal. Operators set SMTP_URL and BUYER_MAIL.';

function listsRow(sale: Sale, lists: NonNullable<MailCheck['lists']>, entries: number): Row {
  const { reminders, roomForReminders, roomForResults } = lists;
  const losers = entries - sale.items.reduce((units, { quota }) => units + quota, 0);
  const warnings: string[] = [];
  if (reminders > roomForReminders)
    warnings.push(`Only ${roomForReminders} of ${reminders} reminders can leave before the opening.`);
  if (roomForResults !== null && losers > roomForResults)
    warnings.push(`Only ${roomForResults} of ${losers} entrants who will not win at once can hear it in time.`);
  const results = roomForResults === null ? '' : ` ${roomForResults} results of the raffle can leave in time.`;
  const detail = `Reminders: ${reminders} waiting, room for ${roomForReminders}.${results}`;
  return rowOf('bulk-mail', detail, warnings.length > 0 ? [...warnings, advice] : []);
}

function rowOf(check: string, fine: string, warnings: readonly string[]): Row {
  const warning = warnings.join(' ');
  return warning ? { check, ok: true, detail: warning, warning } : { check, ok: true, detail: fine };
}
