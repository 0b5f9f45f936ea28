import { expect, it } from '@jest/globals';
import { audienceHash, laneOf, memberHashes } from '../ids.js';
import { personKey, personKeyInSale } from './person.js';
import { raffleEntryKey } from '../draws/raffle.js';

it.each([
  ['Ann+Shoes+2@Shop.example', 'ann@shop.example'],
  ['ann+@shop.example', 'ann@shop.example'],
  ['Ann.Lee+x.y|z@GoogleMail.com', 'annlee@gmail.com'],
  ['R&D=1@xn--mller-kva.example', 'r&d=1@xn--mller-kva.example'],
  ['ann.lee@shop.example', 'ann.lee@shop.example'],
  ['ann.lee@gmail.com.example', 'ann.lee@gmail.com.example'],
])('the key of %j is %j', (accountId, key) => {
  expect(personKey(accountId)).toBe(key);
});

it.each([
  'auth0|5f+7C',
  '@Stock',
  'sip:+4915110000001@IMS.example',
  'sms|+4915110000001@IMS.example',
  '+4915110000001@IMS.example',
  'Ann+1@REALM',
  'Ann+1@shop.example ',
  '...@Gmail.com',
])('%j is no mail address, and is its own key', (accountId) => {
  expect(personKey(accountId)).toBe(accountId);
});

it('a sale of an earlier release keeps the keys, lanes and hashes that it has stored', () => {
  const sale = { ridSecret: 'ab'.repeat(16), lanes: 1_000, personRule: undefined };
  const accountId = 'Ann.Lee+2@GoogleMail.com';
  expect(personKeyInSale(sale, accountId)).toBe('ann.lee+2@googlemail.com');
  expect(raffleEntryKey(sale, accountId)).toBe('ann.lee@googlemail.com');
  expect(laneOf(sale, accountId)).toBe(964);
  expect(memberHashes(sale, accountId)).toEqual(
    ['ann.lee+2@googlemail.com', accountId].map((key) => audienceHash(sale.ridSecret, key)),
  );
});
