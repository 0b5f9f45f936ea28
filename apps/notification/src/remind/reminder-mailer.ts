import { createHash } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { ListMailer, type WriteMail } from '../delivery/list-mailer.js';
import type { ClaimedMail, MailQueue } from '../delivery/mail-queue.js';
import { SaleStore } from '../sale/sale.store.js';
import { Settings } from '../settings.js';
import { kindOf, reminderMailOf } from './reminder-mail.js';
import { ReminderQueue, type ClaimedReminder } from './reminder-queue.js';
import { dueReminders, stateAfter, type ReminderList } from './schedule.js';

/** Offers the reminders before an opening to the dispatcher, and the corrections if the sale changes after them. */
@Injectable()
export class ReminderMailer {
  constructor(
    private readonly queue: ReminderQueue,
    private readonly mailer: ListMailer,
    private readonly sales: SaleStore,
    private readonly settings: Settings,
  ) {}

  /** The queues that have mails to send now, the most urgent first, each with the number of those mails. */
  dueQueues(lists: readonly ReminderList[]): [MailQueue, number][] {
    if (!this.settings.reminders) return [];
    const due: [MailQueue, number][] = [];
    for (const [saleId, count] of dueReminders(lists, this.settings.reminders.perSecond))
      due.push([this.queueOf(() => this.queue.claimReminder(saleId)), count]);
    for (const { saleId } of lists.filter(({ needsCorrection }) => needsCorrection))
      due.push([this.queueOf(() => this.queue.claimCorrection(saleId)), Infinity]);
    return due;
  }

  private queueOf(claim: () => Promise<ClaimedReminder | undefined>): MailQueue {
    return {
      stream: 'bulk',
      rows: this.queue.rows,
      claim: () => claim().then((reminder) => (reminder ? [this.mailOf(reminder)] : [])),
    };
  }

  private mailOf(reminder: ClaimedReminder): ClaimedMail {
    const { saleId, accountId, attempts } = reminder;
    const kind = kindOf(reminder);
    return {
      key: [saleId, accountId],
      kind,
      attempts,
      about: { saleId },
      send: (until) => this.send(reminder, until),
      finish: () => this.queue.markNotified(reminder, stateAfter(kind, reminder.opensInMs)),
    };
  }

  private async send(reminder: ClaimedReminder, until: AbortSignal): Promise<'sent'> {
    const { saleId, token, version } = reminder;
    const title = reminder.title ?? (await this.sales.fetchFacts(saleId))?.title;
    if (title === undefined) throw new Error(`the title of the sale ${saleId} is not known`);
    const stop = `${this.settings.reminders?.gatewayUrl}/v1/reminders/${token}/stop`;
    // Servers log ids, so the id must not have the token.
    const id = `${createHash('sha256').update(token).digest('hex').slice(0, 32)}.${kindOf(reminder)}.${version}`;
    const write: WriteMail = (reader, sale) => reminderMailOf({ ...reminder, title }, reader, { sale, stop });
    await this.mailer.send(reminder, id, write, until);
    return 'sent';
  }
}
