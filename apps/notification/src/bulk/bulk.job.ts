import { Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { bulkEveryMs, ListPace } from './list-pace.js';
import { QueueMailer } from './queue-mailer.js';
import { WaitlistMailer } from './waitlist-mailer.js';
import { RaffleMailer } from '../raffle/raffle-mailer.js';
import { ReminderMailer } from '../remind/reminder-mailer.js';
import { ReminderQueue } from '../remind/reminder-queue.js';
import { mailsPerPlan } from '../remind/schedule.js';
import { MessageMailer } from '../notify-buyer/message-mailer.js';
import type { MailQueue } from '../delivery/mail-queue.js';
import { MailDispatcher } from '../delivery/mail-dispatcher.js';

/** Sends the mails that go to many buyers, the most urgent list first. */
@Injectable()
export class BulkJob {
  constructor(
    private readonly dispatcher: MailDispatcher,
    private readonly queue: ReminderQueue,
    private readonly reminders: ReminderMailer,
    private readonly entries: QueueMailer,
    private readonly waitlist: WaitlistMailer,
    private readonly raffles: RaffleMailer,
    private readonly messages: MessageMailer,
    private readonly pace: ListPace,
  ) {}

  @Job({ name: 'bulk-mails', everyMs: bulkEveryMs })
  async run(stopping: AbortSignal): Promise<void> {
    if (!this.messages.sendsMail) return;
    for (let hasMore = true; hasMore && !stopping.aborted;) {
      hasMore = false;
      for (const [queue, due] of await this.dueLists()) {
        const claimed = await this.dispatcher.dispatch(queue, stopping, Math.min(due, mailsPerPlan));
        hasMore = claimed === mailsPerPlan;
        if (hasMore || claimed === 'paused') break;
      }
    }
  }

  /** Each list with the number of its mails that may leave now. The results of raffles come last, because they have no deadline. */
  private async dueLists(): Promise<[MailQueue, number][]> {
    const { lists, hasQueueUpdates, hasWaitlistMails, hasRaffleMails, queueKinds } = await this.queue.plan();
    const due: [MailQueue, number][] = [];
    if (hasQueueUpdates) due.push([this.messages.queueOf('bulk'), Infinity]);
    due.push(...this.reminders.dueQueues(lists));
    for (const kind of queueKinds) due.push([this.pace.limit(kind, this.entries.mailQueue(kind)), Infinity]);
    if (hasWaitlistMails) due.push([this.pace.limit('waitlist', this.waitlist.mailQueue()), Infinity]);
    for (const { saleId, kind, queue } of hasRaffleMails ? await this.raffles.mailQueues() : [])
      due.push([kind === 'raffle-entered' ? queue : this.pace.limit(`raffle ${saleId}`, queue), Infinity]);
    return due;
  }
}
