import { expect, it } from '@jest/globals';
import { nameError, readPartner, urlIn, type PartnerField } from './connection.js';

const form = (values: Partial<Record<PartnerField, string>>) => (field: PartnerField) => values[field] ?? '';

it('a new connection cannot replace one with the same name', () => {
  expect(['erp', 'ERP', 'erp-2'].map((name) => nameError(name, ['erp']))).toEqual(['taken', 'name', null]);
});

it('an address is sent in ASCII, and has no password', () => {
  const typed = ['https://bücher.example/ü', 'shop.example', 'https://ada:x@shop.example', 'https://['];
  expect(typed.map(urlIn)).toEqual(['https://xn--bcher-kva.example/%C3%BC', null, null, null]);
});

it('only Douyin gets its key and its store, and the secret only once', () => {
  const typed = form({ skuIds: 'a\n a \nb', clientKey: 'key', secret: 'short', storeId: '7' });
  expect(readPartner(typed, 'floodgate', true).body).toEqual({
    dialect: 'floodgate',
    skuIds: ['a', 'b'],
    callbackUrl: null,
  });
  expect(readPartner(typed, 'douyin', true).errors).toMatchObject({
    secret: 'secret',
    callbackUrl: 'url',
    skuIds: null,
  });
  expect(readPartner(typed, 'douyin', false).body).not.toHaveProperty('secret');
});
