import { Injectable } from '@nestjs/common';
import { Settings } from '../settings.js';
import type { Letter } from '../tell-buyer/letter.js';
import { composeMail, type ComposedMail } from './compose-mail.js';
import { RecipientClient } from './recipient.client.js';
import { pictureIn, ShopClient } from './shop.client.js';

export type { ComposedMail };

/** Makes a letter the mail of its shop. Call it right before each attempt to send, and do not store the result: it has the address. */
@Injectable()
export class MailComposer {
  constructor(
    private readonly shops: ShopClient,
    private readonly recipients: RecipientClient,
    private readonly settings: Settings,
  ) {}

  /** @throws InfrastructureError if the mail has to wait for the text of its terms */
  async compose(letter: Letter, language: string): Promise<ComposedMail> {
    const { saleId = null, picture, terms, addressOf } = letter;
    const [look, termsText, recipient] = await Promise.all([
      this.shops.lookOf(saleId),
      terms?.textId === undefined ? null : this.shops.termsText(terms.textId),
      addressOf === undefined ? null : this.recipients.of(addressOf),
    ]);
    return composeMail(letter, language, {
      shop: look.shop,
      imageUrl: pictureIn(look, picture),
      termsText,
      recipient,
      publicUrl: this.settings.publicUrl,
      platformName: this.settings.shopName,
    });
  }
}
