import { accept, refuseReminder, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { ListMailer } from '../delivery/list-mailer.js';
import { SaleStore } from '../sale/sale.store.js';
import { Settings } from '../settings.js';
import { ContactStore } from '../contact/contact.store.js';
import { stopPageOf } from './reminder-mail.js';
import { ReminderStore, type ReminderChannel } from './reminder.store.js';

/** Buyers ask for reminders and stop them, and merchants count them. */
@Controller()
export class ReminderController {
  constructor(
    private readonly reminders: ReminderStore,
    private readonly contacts: ContactStore,
    private readonly mailer: ListMailer,
    private readonly sales: SaleStore,
    private readonly settings: Settings,
  ) {}

  @Answers('offers-reminders')
  offers(): ResponseOf<'offers-reminders'> {
    return { available: this.settings.reminders !== null };
  }

  @Answers('set-reminder')
  async set(buyer: RequestOf<'set-reminder'>): Promise<ResponseOf<'set-reminder'>> {
    const { saleId, accountId, mail, shopSale } = buyer;
    const channel = await this.channelOf(buyer);
    if (!channel) return refuseReminder(this.settings.reminders ? 'no-address' : 'no-mail');
    if (channel === 'email' && (mail !== null || shopSale))
      await this.contacts.noteAddresses([{ accountId, mail, shopSale }]);
    await this.reminders.add(buyer, channel);
    return accept({ saleId, ...((await this.reminders.find(buyer)) ?? { state: 'none' }) });
  }

  @Answers('get-reminder')
  async get(buyer: RequestOf<'get-reminder'>): Promise<ResponseOf<'get-reminder'>> {
    const { saleId } = buyer;
    const reminder = await this.reminders.find(buyer);
    if (reminder) return accept({ saleId, ...reminder });
    const notifiedBy = await this.channelOf(buyer);
    return accept({ saleId, state: 'none', ...(notifiedBy && { notifiedBy }) });
  }

  @Answers('deleteReminder')
  async remove({
    actor: { accountId },
    path: { saleId },
  }: RequestOf<'deleteReminder'>): Promise<ResponseOf<'deleteReminder'>> {
    await this.reminders.stop({ saleId, accountId });
    return accept(null);
  }

  @Answers('use-stop-link')
  async useLink({ token, stops }: RequestOf<'use-stop-link'>): Promise<ResponseOf<'use-stop-link'>> {
    if (stops) await this.reminders.stopByToken(token);
    const reminder = await this.reminders.findByToken(token);
    if (reminder) reminder.title ??= (await this.sales.fetchFacts(reminder.saleId))?.title ?? null;
    const chosen = reminder && (await this.contacts.readerOf(reminder));
    return accept(stopPageOf(reminder, (chosen ?? this.settings.reader).language));
  }

  @Answers('count-reminders')
  async count({ saleId }: RequestOf<'count-reminders'>): Promise<ResponseOf<'count-reminders'>> {
    return accept({ ...this.offers(), ...(await this.reminders.count(saleId)) });
  }

  /** Email comes first, as for the news of a win. Null if nothing reaches the buyer. */
  private async channelOf(buyer: RequestOf<'set-reminder'>): Promise<ReminderChannel | null> {
    const { accountId, shopSale, shopNotifies } = buyer;
    // A shop's token has the last word, so that the address of another account with the same ID never stands in.
    const mail = buyer.mail ?? (shopSale ? null : await this.contacts.addressOf(buyer));
    if (this.mailer.addressOf({ accountId, mail }) !== null) return 'email';
    return shopNotifies ? 'shop' : null;
  }
}
