import { createHash } from 'node:crypto';
import type { MessageSettingsView } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { mailboxFor, throwMailFault } from '../channels/mail.channel.js';
import { ChannelAwayError, MessageRefusedError } from '../channels/channel.js';
import { Mailer } from '../channels/mailer.js';
import { SaleStore } from '../sale/sale.store.js';
import { Settings } from '../settings.js';
import { ContactStore } from '../tell-buyer/contact.store.js';
import type { Letter } from '../tell-buyer/letter.js';
import { html, plainText } from '../tell-buyer/letter.layout.js';
import { kindOf, reminderLetterOf } from './reminder.letter.js';
import type { ClaimedReminder } from './reminder.queue.js';

type Buyer = Pick<ClaimedReminder, 'accountId' | 'mail'>;
type Write = (reader: MessageSettingsView, saleLink: string) => Letter;

/** Writes and sends one reminder, after all other mails. */
@Injectable()
export class ReminderMailer {
  constructor(
    private readonly mailer: Mailer,
    private readonly contacts: ContactStore,
    private readonly sales: SaleStore,
    private readonly settings: Settings,
  ) {}

  /** Where the buyer's reminders go. Null if there is no such address. */
  addressOf(buyer: Buyer): string | null {
    try {
      return this.settings.reminders && mailboxFor(this.settings.reminders.mailbox, buyer);
    } catch {
      return null;
    }
  }

  /** @throws as `Channel.deliver` */
  async send(reminder: ClaimedReminder, until: AbortSignal): Promise<void> {
    const { saleId, token, version } = reminder;
    const title = reminder.title ?? (await this.sales.askForTitle(saleId));
    if (title === null) throw new ChannelAwayError(`the title of the sale ${saleId} is not known`);
    const stop = `${this.settings.reminders?.gatewayUrl}/v1/reminders/${token}/stop`;
    // Each attempt has the same id, so that mailboxes can recognise a repeated mail. Servers log ids, so it must not have the token.
    const id = `${createHash('sha256').update(token).digest('hex').slice(0, 32)}.${kindOf(reminder)}.${version}`;
    const write: Write = (reader, sale) => reminderLetterOf({ ...reminder, title }, reader, { sale, stop });
    await this.sendLetter(reminder, id, write, until);
  }

  /** Sends any letter about a sale, in the buyer's language. @throws as `Channel.deliver` */
  async sendLetter(buyer: Buyer & { saleId: string }, id: string, write: Write, until: AbortSignal): Promise<void> {
    const { saleId, accountId } = buyer;
    const { reminders } = this.settings;
    const to = this.addressOf(buyer);
    if (!reminders || to === null) throw new MessageRefusedError('the buyer has no mail address');
    const reader = (await this.contacts.settingsOf([accountId])).get(accountId) ?? this.settings.reader;
    const letter = write(reader, reminders.saleLink.replaceAll('{saleId}', saleId));
    const content = { subject: letter.subject, text: plainText(letter), html: html(letter, reader.language) };
    const stop = letter.stop && { stopLink: letter.stop.link };
    await this.mailer.send({ to, ...content, id, ...stop, priority: 'bulk', until }).catch(throwMailFault);
  }
}
