import { expect, it } from '@jest/globals';
import { entryLink } from './entry-link.js';

it.each([
  ['https://shop.example/sale/S1', 'https://shop.example/sale/S1?floodgate-entry=S1'],
  ['https://shop.example/drop?id=S1&utm=a%20b', 'https://shop.example/drop?id=S1&utm=a%20b&floodgate-entry=S1'],
  ['https://shop.example/#/sale/S1', 'https://shop.example/?floodgate-entry=S1#/sale/S1'],
])('%s keeps its own query and fragment', (page, expected) => {
  expect(entryLink(page, 'S1')).toBe(expected);
});
