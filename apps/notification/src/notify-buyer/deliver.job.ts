import { createLogger, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { countMail } from '../channels/mail-metrics.js';
import { MailDispatcher } from '../delivery/mail-dispatcher.js';
import { BuyerMessageStore } from '../delivery/buyer-message.store.js';
import { ContactStore } from '../contact/contact.store.js';
import { MessageMailer } from './message-mailer.js';

/** Sends the pending messages about orders and withdrawals. */
@Injectable()
export class DeliverJob {
  private readonly log = createLogger('buyer-messages');

  constructor(
    private readonly dispatcher: MailDispatcher,
    private readonly mailer: MessageMailer,
    private readonly messages: BuyerMessageStore,
    private readonly contacts: ContactStore,
  ) {}

  /** @returns true during an outage, so that the job does not become idle */
  @Job({ name: 'buyer-messages', everyMs: 1_000, watches: ['buyer_message'] })
  async run(stopping: AbortSignal): Promise<boolean> {
    return (await this.dispatcher.dispatch(this.mailer.queueOf('transactional'), stopping)) === 'paused';
  }

  @Job({ name: 'buyer-messages-tidy', everyMs: 60_000 })
  async tidy(): Promise<void> {
    await this.contacts.forgetOldAddresses();
    const kinds = await this.messages.giveUpOld();
    for (const kind of kinds) countMail(kind, 'given-up');
    if (kinds.length > 0) this.log.error({ count: kinds.length }, 'these mails have waited too long and are given up');
  }
}
