import { expect, it } from '@jest/globals';
import { returnPageOf } from './return-page.js';

const shop = 'https://shop.example';

it.each([
  ['/', '/'],
  ['/drops/trail-runner.html#reviews', '/drops/trail-runner.html'],
  ['/größen/?p=12', '/gr%C3%B6%C3%9Fen/?p=12'],
])('a login link returns to %s on a listed origin', (place, page) => {
  expect(returnPageOf(shop + place, [shop])).toBe(shop + page);
});

it('a login link never leads to an origin that is not listed', () => {
  const urls = [
    'https://other.example/drop',
    'https://shop.example.other.example/',
    'https://shop.example@other.example/',
    'http://shop.example/',
    'https://shop.example:8443/',
    'blob:https://shop.example/drop',
    '//shop.example/drop',
    '/drop',
  ];
  expect(urls.filter((url) => returnPageOf(url, [shop]))).toEqual([]);
});
