import { Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { BulkSender, type BulkMail } from '../channels/bulk-sender.js';
import { RaffleMailer } from '../raffle/raffle.mailer.js';
import { Settings } from '../settings.js';
import { kindOf } from './reminder.letter.js';
import { ReminderMailer } from './reminder.mailer.js';
import { ReminderQueue, type ClaimedReminder } from './reminder.queue.js';
import { dueReminders } from './schedule.js';

/** After this many mails of a list the job plans again, so that a long list does not hold up a more urgent one. */
const mailsPerPlan = 500;
/** If the opening is further away than this, a correction does not replace the reminder. */
const remindsAgainMs = 3 * 3_600_000;

/**
 * Sends reminders before an opening, and corrections if the sale changes after them. The results of raffles share their connections, and
 * come last because they have no deadline.
 */
@Injectable()
export class ReminderJob {
  constructor(
    private readonly queue: ReminderQueue,
    private readonly mailer: ReminderMailer,
    private readonly raffles: RaffleMailer,
    private readonly sender: BulkSender,
    private readonly settings: Settings,
  ) {}

  @Job({ name: 'reminders', everyMs: 5_000 })
  async run(stopping: AbortSignal): Promise<void> {
    if (!this.settings.reminders) return;
    const send = (countMax: number, claim: () => Promise<ClaimedReminder | undefined>) =>
      this.sender.send(countMax, () => claim().then((reminder) => reminder && this.mailOf(reminder)), stopping);
    for (let hasMore = true; hasMore && !stopping.aborted;) {
      const { lists, hasRaffleMails } = await this.queue.plan();
      const counts = [0];
      for (const [saleId, due] of dueReminders(lists, this.settings.reminders.perSecond)) {
        counts.push(await send(Math.min(due, mailsPerPlan), () => this.queue.claimReminder(saleId)));
        if (counts.includes(mailsPerPlan)) break;
      }
      for (const { saleId } of lists.filter(({ needsCorrection }) => needsCorrection))
        counts.push(await send(mailsPerPlan, () => this.queue.claimCorrection(saleId)));
      if (hasRaffleMails && !counts.includes(mailsPerPlan))
        counts.push(await this.sender.send(mailsPerPlan, () => this.raffles.claim(), stopping));
      hasMore = counts.includes(mailsPerPlan);
    }
  }

  private mailOf(reminder: ClaimedReminder): BulkMail {
    const kind = kindOf(reminder);
    const remindsAgain = kind === 'moved' && reminder.opensInMs > remindsAgainMs;
    return {
      saleId: reminder.saleId,
      kind,
      attempts: reminder.attempts,
      send: async (until) => {
        await this.mailer.send(reminder, until);
        await this.queue.noteTold(reminder, kind === 'called-off' ? kind : remindsAgain ? 'waiting' : 'sent');
      },
      retryLater: (waitSeconds) => this.queue.retryLater(reminder, waitSeconds),
      giveUp: () => this.queue.giveUp(reminder),
    };
  }
}
