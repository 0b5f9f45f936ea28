import { Injectable } from '@nestjs/common';
import { Mailer } from '../channels/mailer.js';
import { BulkCeiling } from '../channels/smtp/bulk-ceiling.js';
import { OutageStore, type Admission, type MailStream } from '../channels/smtp/outage.store.js';
import { BuyerMessageStore } from './buyer-message.store.js';
import { DispatchRun } from './dispatch-run.js';
import type { MailQueue } from './mail-queue.js';

/**
 * Sends the mails of every queue: logins, orders and withdrawals, reminders, raffles and waiting lines. During an outage they all wait. On a
 * shared server, bulk mails stop first and resume last.
 */
@Injectable()
export class MailDispatcher {
  constructor(
    private readonly mailer: Mailer,
    private readonly outages: OutageStore,
    private readonly ceiling: BulkCeiling,
    private readonly messages: BuyerMessageStore,
  ) {}

  /** Sends due mails, at most `countMax`. @returns how many were claimed, or `paused` if the queue's stream has to wait */
  async dispatch(queue: MailQueue, stopping: AbortSignal, countMax = Infinity): Promise<number | 'paused'> {
    const { stream } = queue;
    const admission = await this.admit(stream);
    if (admission === 'closed') return 'paused';
    const yields = stream === 'bulk' && this.mailer.sharesServer;
    const isProbe = admission === 'probe';
    const options = { connections: this.mailer.connectionsOf(stream), countMax, isProbe, stopping };
    const claimed = await new DispatchRun(yields ? this.afterUrgent(queue) : queue, options).run();
    if (isProbe && claimed === 0) await this.outages.returnProbe(stream);
    return claimed;
  }

  private async admit(stream: MailStream): Promise<Admission> {
    if (!this.mailer.configured) return 'open';
    if (stream === 'bulk') {
      if (this.mailer.sharesServer && (await this.outages.isDown('transactional'))) return 'closed';
      if ((await this.ceiling.room()) === 0) return 'closed';
    }
    return this.outages.admit(stream);
  }

  /** The same queue, but it has no due mail while logins or mails about orders queue up. */
  private afterUrgent(queue: MailQueue): MailQueue {
    const mustYield = async (): Promise<boolean> => this.mailer.hasWaitingLogins || this.messages.ordersQueueUp();
    return { ...queue, claim: async (limit) => ((await mustYield()) ? [] : queue.claim(limit)) };
  }
}
