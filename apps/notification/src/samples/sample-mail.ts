import type { MessageSettingsView, ShopProfile } from '@floodgate/contracts';
import { composeMail, type ComposedMail } from '../compose/compose-mail.js';
import { frameTexts } from '../compose/frame-texts.js';
import { checkoutIn, lookOfSale, pictureIn } from '../compose/shop.client.js';
import type { Settings } from '../settings.js';
import { withCheckout, type MailContent } from '../templates/mail-content.js';
import { sampleMails, type SampleKind } from './sample-mails.js';
import { sampleOrder, sampleRecipient, sampleSale, type SampledSale } from './sample-order.js';

export interface SampleRequest {
  /** Null: the merchant has no profile. */
  shop: ShopProfile | null;
  /** Null: an invented sale. */
  sale: SampledSale | null;
  reader: MessageSettingsView;
  /** The mail says that it is a test, so it cannot pass for a real one. */
  isTest?: boolean;
}

/** One mail as a buyer of this shop and sale would get it, with an invented order and address. Its links lead to no real order. */
export function sampleMail(kind: SampleKind, request: SampleRequest, settings: Settings): ComposedMail {
  const { shop, reader } = request;
  const sale = request.sale ?? sampleSale;
  const { gatewayUrl: publicUrl, orderLink, reminders, shopName: platformName } = settings;
  const salePage = reminders?.saleLink.replaceAll('{saleId}', sale.id) ?? publicUrl ?? 'https://shop.example/';
  const written = sampleMails[kind]({
    sale,
    order: sampleOrder(sale, shop),
    shopName: shop?.name ?? platformName,
    reader,
    links: { order: orderLink, sale: salePage, stop: salePage },
  });
  const look = lookOfSale(sale, shop);
  const content = withCheckout(written, checkoutIn(look), reader.language);
  return composeMail(request.isTest ? asTest(content, reader.language) : content, reader.language, {
    shop,
    imageUrl: pictureIn(look, content.picture),
    termsText: (content.terms && shop?.termsText) ?? null,
    recipient: (content.addressOf ?? content.savedRecipientOf) === undefined ? null : sampleRecipient,
    publicUrl,
    platformName,
  });
}

function asTest(content: MailContent, language: string): MailContent {
  const { testMark, testNotice } = frameTexts(language);
  return { ...content, subject: `${testMark} ${content.subject}`, sentences: [testNotice, ...content.sentences] };
}
