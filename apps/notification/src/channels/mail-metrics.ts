import { counter, gaugeFrom, Tally } from '@floodgate/platform';
import type { MailProblem } from './delivery-error.js';

/** `skipped`: the mail was no longer true at its turn. `given-up`: it has failed for too long. */
export type MailOutcome = 'sent' | 'skipped' | 'given-up' | MailProblem;

export const mails = counter(
  'floodgate_mails_total',
  'Attempts to send a mail, by kind and outcome (sent, skipped, given-up, or the problem).',
  'kind',
  'outcome',
);

/** A stored kind may end with the id of a refund or a parcel, which must not become a label. */
export const kindName = (kind: string): string => kind.split(' ')[0]!;

/** How the attempts to send order emails end, for the health verdict. */
export const orderEmails = new Tally();

let sentAtMs = performance.now();

/** Since this process last sent an email, or else since its start. */
export const secondsSinceLastSent = (): number => (performance.now() - sentAtMs) / 1_000;

export function countMail(kind: string, outcome: MailOutcome): void {
  mails.inc({ kind: kindName(kind), outcome });
  if (outcome === 'sent') sentAtMs = performance.now();
}

export const mailRateLimit = gaugeFrom(
  'floodgate_mail_rate_limit',
  'Emails per second that all instances together may send to the server of this stream. 0 while no limit is known.',
  'stream',
);
export const mailsWaiting = gaugeFrom(
  'floodgate_mails_waiting',
  'Mails that have not left yet, by queue (orders, waiting-line, reminders, raffles). All instances report the same number.',
  'queue',
);
export const mailOldestSeconds = gaugeFrom(
  'floodgate_mail_oldest_seconds',
  "Age of the oldest waiting mail about an order, except mails that wait for the buyer's address or mailbox.",
);
export const mailsWithoutAddress = gaugeFrom(
  'floodgate_mails_without_address',
  'Mails about orders that wait because no address of their buyer is known.',
);
export const remindersDropped = gaugeFrom(
  'floodgate_reminders_dropped',
  'Reminders that did not leave before the opening, of sales that opened in the last hour.',
);
export const mailServerDown = gaugeFrom(
  'floodgate_mail_server_down',
  '1 while the mail server takes no mails of this stream (transactional, bulk), otherwise 0.',
  'stream',
);
