import type { Recipient } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { Settings } from '../settings.js';
import { withCheckout, type MailContent } from '../templates/mail-content.js';
import { composeMail, type ComposedMail } from './compose-mail.js';
import { OrderLinkClient } from './order-link.client.js';
import { RecipientClient } from './recipient.client.js';
import { pictureIn, ShopClient } from './shop.client.js';

export type { ComposedMail };

/** Makes a mail the mail of its shop. Call it before each attempt, and don't store the result: it has the address and order link. */
@Injectable()
export class MailComposer {
  constructor(
    private readonly shops: ShopClient,
    private readonly recipients: RecipientClient,
    private readonly links: OrderLinkClient,
    private readonly settings: Settings,
  ) {}

  /**
   * Whose mail a login mail is: that of the sale's shop, or else of the platform's only shop, or else of the name in `MAIL_FROM`.
   * @returns a name that may be empty, and the sale if it has a shop
   */
  async senderFor(saleId: string | undefined): Promise<{ name: string; saleId?: string }> {
    const shop = saleId && (await this.shops.lookOf(saleId)).shop;
    if (shop) return { name: shop.name, saleId };
    return { name: (await this.shops.lookOf(null)).shop?.name ?? this.settings.shopName };
  }

  /** @throws InfrastructureError if the mail has to wait for the text of its terms, its order link or its recipient */
  async compose(written: MailContent, language: string): Promise<ComposedMail> {
    const { saleId = null, picture, terms, orderToPay } = written;
    const content =
      saleId && orderToPay ? withCheckout(written, await this.shops.checkoutOf(saleId), language) : written;
    const [look, termsText, recipient, button] = await Promise.all([
      this.shops.lookOf(saleId),
      terms?.textId === undefined ? null : this.shops.termsText(terms.textId),
      this.recipientIn(content),
      this.links.buttonOf(content),
    ]);
    return composeMail({ ...content, button }, language, {
      shop: look.shop,
      imageUrl: pictureIn(look, picture),
      termsText,
      recipient,
      publicUrl: this.settings.gatewayUrl,
      platformName: this.settings.shopName,
    });
  }

  private async recipientIn({ savedRecipientOf, addressOf }: MailContent): Promise<Recipient | null> {
    if (savedRecipientOf !== undefined) return this.recipients.required(savedRecipientOf);
    return addressOf === undefined ? null : this.recipients.of(addressOf);
  }
}
