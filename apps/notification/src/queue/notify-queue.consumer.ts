import { Consume, createLogger, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { Channel } from '../channels/channel.js';
import { Settings } from '../settings.js';
import { QueueMailStore } from './queue-mail.store.js';

/** Schedules the emails to queue entries. Buyers whom email cannot reach are only counted in the log. */
@Controller()
export class NotifyQueueConsumer {
  private readonly log = createLogger('buyer-messages');

  constructor(
    private readonly mails: QueueMailStore,
    private readonly channel: Channel,
    private readonly settings: Settings,
  ) {}

  @Consume('notification.notify-queue')
  async notify(messages: DeliveryOf<'notification.notify-queue'>[]): Promise<void> {
    const { reminders } = this.settings;
    for (const { body } of messages) {
      const { mailed, logged } = Object.groupBy(body.accountIds, (accountId) =>
        reminders && !this.channel.of(accountId).isInstant ? 'mailed' : 'logged',
      );
      if (mailed && reminders) await this.mails.add({ ...body, accountIds: mailed }, reminders.perSecond);
      if (logged)
        this.log.info(
          { saleId: body.saleId, kinds: { [body.kind]: logged.length } },
          'email is not set up for these queue entries',
        );
    }
  }
}
