import { backOffDelay, createLogger, errorText, InfrastructureError, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { ChannelAwayError, MessageRefusedError } from '../channels/channel.js';
import { Settings } from '../settings.js';
import { laterThan } from '../tell-buyer/deliver.job.js';
import { kindOf } from './reminder.letter.js';
import { ReminderMailer } from './reminder.mailer.js';
import { claimMs, ReminderQueue, type ClaimedReminder } from './reminder.queue.js';
import { dueReminders } from './schedule.js';

/** After this many mails of a sale the job plans again, so that a long list does not hold up a more urgent one. */
const mailsPerPlan = 500;
/** Sending ends before the claim does, so that no other instance sends the same mail meanwhile. */
const sendMs = claimMs - 60_000;
/** How long a stopping service waits for the mail server's answers. */
const stopMs = 10_000;
/** If the opening is further away than this, a correction does not replace the reminder. */
const remindsAgainMs = 3 * 3_600_000;
const firstWaitSeconds = 30;
const longestWaitSeconds = 300;

/** Sends reminders before an opening, and corrections if the sale changes after them. Each mail is claimed just before it leaves. */
@Injectable()
export class ReminderJob {
  private readonly log = createLogger('reminders');
  private stopped: AbortSignal | undefined;

  constructor(
    private readonly queue: ReminderQueue,
    private readonly mailer: ReminderMailer,
    private readonly settings: Settings,
  ) {}

  @Job({ name: 'reminders', everyMs: 5_000 })
  async run(stopping: AbortSignal): Promise<void> {
    if (!this.settings.reminders) return;
    for (let hasMore = true; hasMore && !stopping.aborted;) {
      const lists = await this.queue.lists();
      const counts = [0];
      for (const [saleId, due] of dueReminders(lists, this.settings.reminders.perSecond)) {
        counts.push(await this.send(Math.min(due, mailsPerPlan), () => this.queue.claimReminder(saleId), stopping));
        if (counts.includes(mailsPerPlan)) break;
      }
      for (const { saleId } of lists.filter(({ needsCorrection }) => needsCorrection))
        counts.push(await this.send(mailsPerPlan, () => this.queue.claimCorrection(saleId), stopping));
      hasMore = counts.includes(mailsPerPlan);
    }
  }

  /** Sends up to `countMax` mails, a few at the same time. @returns how many were claimed */
  private async send(
    countMax: number,
    claim: () => Promise<ClaimedReminder | undefined>,
    stopping: AbortSignal,
  ): Promise<number> {
    const stopped = (this.stopped ??= laterThan(stopping, stopMs));
    let [left, claimed] = [countMax, 0];
    const work = async (): Promise<void> => {
      while (left-- > 0 && !stopping.aborted) {
        const reminder = await claim();
        if (!reminder) return;
        claimed++;
        await this.deliver(reminder, stopped);
      }
    };
    const stopAll = (error: unknown): never => {
      left = 0;
      throw error;
    };
    const results = await Promise.allSettled(
      Array.from({ length: this.mailer.parallelMax }, () => work().catch(stopAll)),
    );
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    return claimed;
  }

  /** @throws InfrastructureError if the mail server accepts no mail at the moment */
  private async deliver(reminder: ClaimedReminder, stopped: AbortSignal): Promise<void> {
    const { saleId, attempts } = reminder;
    const kind = kindOf(reminder);
    try {
      await this.mailer.send(reminder, AbortSignal.any([stopped, AbortSignal.timeout(sendMs)]));
    } catch (error) {
      if (error instanceof MessageRefusedError) {
        this.log.warn({ saleId, kind }, `a reminder was refused and is given up: ${error.message}`);
        return this.queue.giveUp(reminder);
      }
      await this.queue.retryLater(reminder, backOffDelay(attempts, firstWaitSeconds, longestWaitSeconds));
      if (error instanceof ChannelAwayError) throw new InfrastructureError(`reminders wait: ${error.message}`);
      this.log.warn({ saleId, kind, attempts }, `a reminder is tried again later: ${errorText(error)}`);
      return;
    }
    const remindsAgain = kind === 'moved' && reminder.opensInMs > remindsAgainMs;
    await this.queue.noteTold(reminder, kind === 'called-off' ? kind : remindsAgain ? 'waiting' : 'sent');
  }
}
