import { expect, it } from '@jest/globals';
import { cleanDescription } from './wechat-pay-description.js';

it.each([
  ['Tea House: 龙井茶 ×2', 'Tea House: 龙井茶 ×2'],
  ['🧧 Gift\r\n`box` 👩‍👧', 'Gift box'],
  [`ab${'茶'.repeat(50)}`, `ab${'茶'.repeat(41)}`],
])('cleans and cuts the description %j', (text, clean) => {
  expect(cleanDescription(text)).toBe(clean);
});
