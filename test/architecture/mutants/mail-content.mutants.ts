import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const notification = 'apps/notification/src';
const letterTest = `${notification}/tell-buyer/letter.spec.ts`;
const composerTest = `${notification}/compose/mail.composer.spec.ts`;
const textTest = { path: `${notification}/samples/sample-mail.spec.ts`, name: "keeps a merchant's text as text" };
const shopTest = { path: 'apps/promotion/src/shop/shop.int-spec.ts', name: 'keeps every version of the text' };

/** The guards of what mails say. */
export const mailContentMutants: readonly Mutant[] = [
  {
    name: 'mail-with-markup',
    guard: "a merchant's text is no HTML in a mail",
    file: `${notification}/compose/markup.ts`,
    find: 'return escaped(String(part));',
    replace: 'return String(part);',
    test: textTest,
  },
  {
    name: 'mail-header-decoded',
    guard: "mail programs do not decode a merchant's text in a header",
    file: `${notification}/compose/compose-mail.ts`,
    find: ".replaceAll('=?', '=\\u2060?')",
    replace: '',
    test: textTest,
  },
  {
    name: 'mail-price-of-one-unit',
    guard: 'a line of a mail has the price of all its units',
    file: `${notification}/tell-buyer/letter.bill.ts`,
    find: 'money(price * quantity)',
    replace: 'money(price)',
    test: { path: letterTest, name: 'has the price of each item' },
  },
  {
    name: 'mail-refund-names-kept-items',
    guard: 'the mail about a refund names only what was refunded',
    file: `${notification}/tell-buyer/letter.bill.ts`,
    find: 'order.part.items ?? []',
    replace: 'order.part.items ?? order.items',
    test: { path: letterTest, name: 'names no item if only an amount was refunded' },
  },
  {
    name: 'mail-with-present-seller',
    guard: 'a confirmation names the seller of its order',
    file: `${notification}/compose/frame.ts`,
    find: 'letter.seller ?? (shop && sellerOf(shop))',
    replace: 'shop && sellerOf(shop)',
    test: { path: composerTest, name: 'the seller and the terms of its order' },
  },
  {
    name: 'mail-links-to-present-terms',
    guard: 'every mail about an order links to the terms of that order',
    file: `${notification}/compose/frame.ts`,
    find: 'const { termsUrl = shop?.termsUrl } = letter;',
    replace: 'const termsUrl = shop?.termsUrl;',
    test: { path: composerTest, name: 'links to the terms of that order' },
  },
  {
    name: 'mail-without-its-terms',
    guard: 'no confirmation leaves without the text of its terms',
    file: `${notification}/compose/shop.client.ts`,
    find: 'if (!found) throw',
    replace: 'if (!found) return null;\n    if (!found) throw',
    test: { path: composerTest, name: 'waits for the text of its terms' },
  },
  {
    name: 'order-without-text-of-terms',
    guard: 'the terms of new orders name their text',
    file: 'apps/promotion/src/shop/shop.store.ts',
    find: ', textId: termsTextId }',
    replace: ' }',
    test: shopTest,
  },
  {
    name: 'reply-address-in-sales',
    guard: "public sales do not carry the shop's reply address",
    file: 'apps/promotion/src/sale/sale.entity.ts',
    find: "profile - 'replyTo' - 'termsTextId'",
    replace: 'profile',
    test: shopTest,
  },
];
