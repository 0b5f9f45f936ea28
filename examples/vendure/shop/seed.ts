// What an existing shop already has: a catalogue, customers, shipping and a payment method.
import type { INestApplication } from '@nestjs/common';
import {
  ChannelService,
  CurrencyCode,
  CustomerService,
  LanguageCode,
  Populator,
  ProductService,
  ProductVariantService,
  RequestContextService,
} from '@vendure/core';
import { testCard } from './test-card.js';

export const sizes = [41, 42, 43];
export const skuOf = (size: number): string => `COURT-${size}`;
const languageCode = LanguageCode.en;

export async function seed(app: INestApplication): Promise<void> {
  const context = () => app.get(RequestContextService).create({ apiType: 'admin' });
  let ctx = await context();
  if ((await app.get(CustomerService).findAll(ctx, {})).totalItems > 0) return;

  await app.get(ChannelService).update(ctx, {
    id: ctx.channelId,
    defaultCurrencyCode: CurrencyCode.EUR,
    availableCurrencyCodes: [CurrencyCode.EUR],
    pricesIncludeTax: true,
  });
  await app.get(Populator).populateInitialData({
    defaultLanguage: languageCode,
    defaultZone: 'Europe',
    countries: [{ code: 'DE', name: 'Germany', zone: 'Europe' }],
    taxRates: [{ name: 'Standard', percentage: 19 }],
    shippingMethods: [{ name: 'Standard', price: 500 }],
    paymentMethods: [{ name: 'Test card', handler: { code: testCard.code, arguments: [] } }],
    collections: [],
  });
  ctx = await context(); // A context keeps the channel as it was.

  for (const size of sizes) {
    const translations = [{ languageCode, name: `Court Classic ${size}`, slug: `court-${size}`, description: '' }];
    const { id: productId } = await app.get(ProductService).create(ctx, { translations });
    const variant = { sku: skuOf(size), price: 15_000, stockOnHand: 1, customFields: { dropOnly: true } };
    await app.get(ProductVariantService).create(ctx, [{ ...variant, productId, translations }]);
  }
  for (const firstName of ['Ann', 'Ben', 'Cleo']) {
    const emailAddress = `${firstName.toLowerCase()}@shop.example`;
    await app.get(CustomerService).create(ctx, { firstName, lastName: 'Example', emailAddress }, 'password');
  }
}
