import type { MessageSettingsView, ShopProfile } from '@floodgate/contracts';
import { composeMail, type ComposedMail } from '../compose/compose-mail.js';
import { frameTexts } from '../compose/frame-texts.js';
import { lookOfSale, pictureIn } from '../compose/shop.client.js';
import type { Settings } from '../settings.js';
import type { Letter } from '../templates/letter.js';
import { sampleLetters, type SampleKind } from './sample-letters.js';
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
  const letter = sampleLetters[kind]({
    sale,
    order: sampleOrder(sale, shop),
    shopName: shop?.name ?? platformName,
    reader,
    links: { order: orderLink, sale: salePage, stop: salePage },
  });
  return composeMail(request.isTest ? asTest(letter, reader.language) : letter, reader.language, {
    shop,
    imageUrl: pictureIn(lookOfSale(sale, shop), letter.picture),
    termsText: (letter.terms && shop?.termsText) ?? null,
    recipient: letter.addressOf === undefined ? null : sampleRecipient,
    publicUrl,
    platformName,
  });
}

function asTest(letter: Letter, language: string): Letter {
  const { testMark, testNotice } = frameTexts(language);
  return { ...letter, subject: `${testMark} ${letter.subject}`, sentences: [testNotice, ...letter.sentences] };
}
