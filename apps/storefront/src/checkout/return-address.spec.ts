import { orderNumber } from '@floodgate/client';
import { expect, it } from '@jest/globals';
import { returnAddress } from './return-address.js';

const orderId = 'S1.Kq7w2M8dTn0ZbQx4LrYvAg';
const order = `floodgate-order=S1.${orderNumber(orderId)}`;
const storefront = `https://sale.example/?${order}#/sale/S1`;

it.each([
  [
    'signs of an advertisement',
    'https://a.example/p?c=Drop|Autumn&d={id}^`\\[1]',
    `https://a.example/p?c=Drop%7CAutumn&d=%7Bid%7D%5E%60%5C%5B1%5D&${order}`,
  ],
  [
    'a lone percent sign',
    'https://a.example/秋?off=50%&a=b+c%20d',
    `https://a.example/%E7%A7%8B?off=50%25&a=b+c%20d&${order}`,
  ],
  ['two number signs', 'https://a.example/#a#b|', `https://a.example/?${order}#a%23b%7C`],
  ['a password', 'https://me:secret@a.example/', `https://a.example/?${order}`],
  ['an earlier order', 'https://a.example/?floodgate-order=S0.1', `https://a.example/?${order}`],
  ['more characters than providers take', `https://a.example/?id=${'x'.repeat(2_048)}`, storefront],
  ['no address of its own', 'about:srcdoc', storefront],
])('a page with %s has a valid return address that names the order', (_, page, address) => {
  expect(returnAddress(orderId, [page, 'https://sale.example/#/sale/S1'])).toBe(address);
});
