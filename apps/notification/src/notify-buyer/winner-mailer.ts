import { errorText, RequestClient, RequestError } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Channel, type BuyerMessage } from '../channels/channel.js';
import { DeliveryError, type MailProblem } from '../channels/delivery-error.js';
import { BuyerMessageStore, type Win } from '../delivery/buyer-message.store.js';
import { EmailHeartbeatJob } from './email-heartbeat.job.js';
import { MailWriter } from './mail-writer.js';

/** No outage that moves a deadline is this short. */
const freshMs = 3_000;
const recipientProblems: readonly MailProblem[] = ['recipient-refused', 'no-address', 'mailbox-unavailable'];

/** Sends a win, a reminder or an extension with the deadline that applies when it leaves. */
@Injectable()
export class WinnerMailer {
  constructor(
    private readonly channel: Channel,
    private readonly client: RequestClient,
    private readonly writer: MailWriter,
    private readonly messages: BuyerMessageStore,
    private readonly heartbeat: EmailHeartbeatJob,
  ) {}

  async send(message: BuyerMessage, win: Win, until: AbortSignal): Promise<'sent' | 'skipped'> {
    try {
      return await this.attempt(message, win, until);
    } catch (error) {
      // A service that restarts is back within seconds, and the unit is held until its winner has been told.
      if (!(error instanceof DeliveryError)) throw new DeliveryError('error', errorText(error), { isTemporary: true });
      if (!win.kind && recipientProblems.includes(error.problem)) this.heartbeat.noteDone(message.rid);
      throw error;
    }
  }

  private async attempt(message: BuyerMessage, win: Win, until: AbortSignal): Promise<'sent' | 'skipped'> {
    // A reminder or an extension can wait for the order service, because it must never follow a payment or a cancellation.
    const payByMs = await (win.kind ? this.currentDeadline(message.rid) : this.deadlineOf(win));
    if (payByMs === null) {
      await this.messages.noteSuperseded(message);
      return 'skipped';
    }
    const current =
      payByMs === win.order.payByMs
        ? message
        : await this.rewrite(message, { ...win, order: { ...win.order, payByMs } });
    await this.channel.deliver(current, until);
    if (!win.kind) this.heartbeat.noteDone(message.rid);
    return 'sent';
  }

  /** Null: the deadline has passed, and the order was paid or closed, which the next email reports. */
  private async deadlineOf({ order: { rid, payByMs, updatedAtMs } }: Win): Promise<number | null> {
    if (Date.now() - updatedAtMs < freshMs) return payByMs;
    // A deadline never moves earlier, so one that is still ahead is safe to state.
    const known = payByMs !== null && payByMs > Date.now() ? payByMs : null;
    try {
      return (await this.currentDeadline(rid)) ?? known;
    } catch (error) {
      if (!(error instanceof RequestError) || known === null) throw error;
      return known;
    }
  }

  private async currentDeadline(rid: string): Promise<number | null> {
    return (await this.client.request('get-deadline', { rid }, { isBundled: true })).payByMs;
  }

  private async rewrite(message: BuyerMessage, win: Win): Promise<BuyerMessage> {
    const [update] = await this.writer.write([{ ...win, kind: win.kind ?? 'created' }], { isPersonal: true });
    const rewritten = { ...message, ...update, kind: message.kind, mail: message.mail };
    await this.messages.rewrite(rewritten, win);
    return rewritten;
  }
}
