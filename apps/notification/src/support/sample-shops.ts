import type { ShopProfile } from '@floodgate/contracts';
import { sampleSale, type SampledSale } from '../samples/sample-order.js';
import { Settings } from '../settings.js';

export const shopSettings = new Settings({
  BUYER_MAIL: '{accountId}',
  PUBLIC_URL: 'https://sales.example',
  ORDER_LINK: 'https://sales.example/#/orders',
});

/** A shop that has filled in its whole profile. */
export const pottery = {
  name: 'Töpferei 陶',
  legalName: 'Lehmgrube Keramik GmbH',
  address: ['Tonweg 3', '01067 Dresden'],
  taxNumber: 'DE123456789',
  logoUrl: '/pictures/logo.png',
  accentColor: '#0a7d4f',
  imprintUrl: 'https://pottery.example/imprint',
  returnsUrl: 'https://pottery.example/returns',
  privacyUrl: 'https://pottery.example/privacy',
  termsUrl: 'https://pottery.example/terms',
  termsVersion: '2030-11',
  termsText: '§ 1 Withdrawal\r\n\r\nYou may withdraw within 14 days.',
  replyTo: 'help@pottery.example',
} satisfies ShopProfile;

export const potterySale: SampledSale = {
  ...sampleSale,
  items: sampleSale.items.map((item) => ({ ...item, imageUrl: `/pictures/${item.title}.jpg` })),
};

/** A shop and a sale that have this text wherever a merchant can type one. */
export function withText(text: string): { shop: ShopProfile; sale: SampledSale } {
  const url = `https://pottery.example/${text}`;
  const texts = { name: text, legalName: text, address: [text], taxNumber: text, termsVersion: text, termsText: text };
  const items = sampleSale.items.map((item) => ({ ...item, title: text, deliveryNote: text, imageUrl: url }));
  return {
    shop: { ...pottery, ...texts, logoUrl: url, imprintUrl: url, termsUrl: url },
    sale: { ...sampleSale, title: text, items },
  };
}
