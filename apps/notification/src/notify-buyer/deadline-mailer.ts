import { errorText, RequestClient, RequestError } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Channel, type BuyerMessage } from '../channels/channel.js';
import { DeliveryError, type MailProblem } from '../channels/delivery-error.js';
import { BuyerMessageStore, type Win } from '../delivery/buyer-message.store.js';
import { EmailHeartbeatJob } from './email-heartbeat.job.js';
import { MailWriter } from './mail-writer.js';

/** An email that leaves this soon after its order was placed is still true, which spares a rush one request per buyer. */
const freshMs = 3_000;
const recipientProblems: readonly MailProblem[] = ['recipient-refused', 'no-address', 'mailbox-unavailable'];

/** Sends an email that asks for payment only if the order is still unpaid, and with the deadline that applies when it leaves. */
@Injectable()
export class DeadlineMailer {
  constructor(
    private readonly channel: Channel,
    private readonly client: RequestClient,
    private readonly writer: MailWriter,
    private readonly messages: BuyerMessageStore,
    private readonly heartbeat: EmailHeartbeatJob,
  ) {}

  /** @param win null if staff are sending the email again, which keeps its first text */
  async send(message: BuyerMessage, win: Win | null, until: AbortSignal): Promise<'sent' | 'skipped'> {
    const stopsClock = win !== null && !win.kind;
    try {
      const outcome = await this.attempt(message, win, until);
      if (stopsClock && outcome === 'sent') this.heartbeat.noteDone(message.rid);
      return outcome;
    } catch (error) {
      // A service that restarts is back within seconds, and the unit is held until its winner has been told.
      if (!(error instanceof DeliveryError)) throw new DeliveryError('error', errorText(error), { isTemporary: true });
      if (stopsClock && recipientProblems.includes(error.problem)) this.heartbeat.noteDone(message.rid);
      throw error;
    }
  }

  private async attempt(message: BuyerMessage, win: Win | null, until: AbortSignal): Promise<'sent' | 'skipped'> {
    // Only the first email about an order is urgent. The others can wait for the order service.
    const payByMs = await (win && message.kind === 'created' ? this.firstDeadline(win) : this.deadlineOf(message.rid));
    if (payByMs === null) {
      await this.messages.noteSuperseded(message);
      return 'skipped';
    }
    const hasMoved = win !== null && payByMs !== win.order.payByMs;
    const current = hasMoved ? await this.rewrite(message, { ...win, order: { ...win.order, payByMs } }) : message;
    await this.channel.deliver(current, until);
    return 'sent';
  }

  /** Like `deadlineOf`, but a deadline that is still ahead stands in while the order service is down, because it never moves earlier. */
  private async firstDeadline({ order: { rid, payByMs, updatedAtMs } }: Win): Promise<number | null> {
    const isAhead = payByMs !== null && payByMs > Date.now();
    if (isAhead && Date.now() - updatedAtMs < freshMs) return payByMs;
    try {
      return await this.deadlineOf(rid);
    } catch (error) {
      if (error instanceof RequestError && isAhead) return payByMs;
      throw error;
    }
  }

  /** Null: the order was paid or closed, which the next email reports. */
  private async deadlineOf(rid: string): Promise<number | null> {
    const { payByMs } = await this.client.request('get-deadline', { rid }, { isBundled: true });
    if (payByMs !== null && payByMs <= Date.now()) throw new Error('the order is about to expire or to get more time');
    return payByMs;
  }

  private async rewrite(message: BuyerMessage, win: Win): Promise<BuyerMessage> {
    const [update] = await this.writer.write([{ ...win, kind: win.kind ?? 'created' }], { isPersonal: true });
    const rewritten = { ...message, ...update, kind: message.kind, mail: message.mail };
    await this.messages.rewrite(rewritten, win);
    return rewritten;
  }
}
