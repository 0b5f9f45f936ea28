import { tracedForOrders } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Channel } from '../channels/channel.js';
import type { MailStream } from '../channels/smtp/outage.store.js';
import type { ClaimedMail, MailQueue } from '../delivery/mail-queue.js';
import { BuyerMessageStore, type ClaimedMessage } from '../delivery/buyer-message.store.js';
import { DeadlineMailer } from './deadline-mailer.js';

/** Offers the stored messages to the dispatcher. Those about orders are transactional, and those to a waiting line are bulk. */
@Injectable()
export class MessageMailer {
  constructor(
    private readonly messages: BuyerMessageStore,
    private readonly channel: Channel,
    private readonly deadlines: DeadlineMailer,
  ) {}

  get sendsMail(): boolean {
    return !this.channel.isInstant;
  }

  queueOf(stream: MailStream): MailQueue {
    return {
      stream,
      rows: this.messages.rows,
      claim: async (limit) => (await this.messages.claim(stream, limit)).map((message) => this.mailOf(message)),
    };
  }

  private mailOf(message: ClaimedMessage): ClaimedMail {
    const { rid, kind, attempts } = message;
    return {
      key: [rid, kind],
      kind,
      attempts,
      about: { rid },
      send: (until) =>
        tracedForOrders(
          () => [rid],
          'send-email',
          () => this.send(message, until),
          {
            kind: 'internal',
            // A kind can end in an ID or a tracking number.
            attributes: { 'floodgate.email': kind.split(' ')[0]! },
          },
        ),
      finish: () => this.messages.noteDelivered(message),
    };
  }

  private async send(message: ClaimedMessage, until: AbortSignal): Promise<'sent' | 'skipped'> {
    if (message.win ?? message.letter?.orderToPay) return this.deadlines.send(message, message.win, until);
    await this.channel.deliver(message, until);
    return 'sent';
  }
}
