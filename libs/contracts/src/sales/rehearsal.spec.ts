import { describe, expect, it } from '@jest/globals';
import { deriveRid, saleOfReservation } from '../ids.js';
import {
  accountOfVirtualBuyer,
  isRehearsal,
  isVirtualBuyer,
  rehearsalId,
  rehearsalOfToken,
  virtualBuyerKey,
  virtualBuyerToken,
} from './rehearsal.js';

const secret = 'ab'.repeat(32);
const other = 'cd'.repeat(32);
const id = rehearsalId('aB3dE6g');

it('a rehearsal is known by its id, and by those of its reservations', () => {
  const orderId = deriveRid(id, secret, 'a buyer', 'key');
  expect(saleOfReservation(orderId)).toBe(id);
  expect([id, orderId, 'aB3dE6gH1j'].map(isRehearsal)).toEqual([true, true, false]);
});

describe('the token of a virtual buyer', () => {
  const token = virtualBuyerToken(id, virtualBuyerKey(secret), 12);

  it('names the buyer and the rehearsal', () => {
    expect(rehearsalOfToken(token)).toBe(id);
    const account = accountOfVirtualBuyer(token, virtualBuyerKey(secret))!;
    expect([isVirtualBuyer(id, account), isVirtualBuyer('Sale000001', account)]).toEqual([true, false]);
    expect(accountOfVirtualBuyer(virtualBuyerToken(id, virtualBuyerKey(secret), 13), virtualBuyerKey(secret))).not.toBe(
      account,
    );
  });

  it.each([
    ['of another secret', virtualBuyerToken(id, virtualBuyerKey(other), 12)],
    ['of another buyer', token.replace('.12.', '.13.')],
    ['of another rehearsal', token.replace(id, rehearsalId('0000000'))],
    ['with a second spelling of the number', token.replace('.12.', '.012.')],
    ['without a signature', token.slice(0, token.lastIndexOf('.') + 1)],
    ['of another kind', 'a.b.c'],
  ])('%s is refused', (_, forged) => {
    expect(accountOfVirtualBuyer(forged, virtualBuyerKey(secret))).toBeNull();
  });
});
