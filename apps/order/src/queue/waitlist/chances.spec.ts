import type { ItemSupply } from '@floodgate/contracts';
import { expect, it } from '@jest/globals';
import { chancesOf } from './chances.js';

type Wanted = Record<string, Partial<ItemSupply> & { ahead?: number; quantity?: number }>;

function chancesFor(wanted: Wanted, allowPartial: boolean): string | null {
  const gone = { quantity: 1, free: 0, unpaid: 0, inWaves: 0, nextWaveAtMs: null };
  const items = Object.entries(wanted).map(([itemId, item]) => ({ itemId, ...gone, ...item }));
  const chances = chancesOf({ items, allowPartial }, items, (itemId) => wanted[itemId]!.ahead ?? 0);
  return chances && `${chances.chance}: ${chances.missing.map(({ itemId }) => itemId).join()}`;
}

it.each<[string, Wanted, string | null]>([
  ['everything is paid', { shoe: {} }, 'restock: shoe'],
  ['half of the unpaid units would be enough', { shoe: { unpaid: 10, ahead: 4 } }, 'some: shoe'],
  ['they would be one short', { shoe: { unpaid: 10, ahead: 4, quantity: 2 } }, 'low: shoe'],
  ['a wave reaches the buyer', { shoe: { inWaves: 10, ahead: 9 } }, 'some: shoe'],
  ['a wave goes to those ahead', { shoe: { inWaves: 10, ahead: 10 } }, 'low: shoe'],
  ['a returned unit is about to go to the buyer', { shoe: { free: 1 } }, null],
  ['it is about to go to someone ahead', { shoe: { free: 1, ahead: 50 } }, 'low: shoe'],
  ['the rest of the cart is in stock', { shoe: { unpaid: 1 }, sock: { free: 1, ahead: 50 } }, 'some: shoe'],
  ['the rest of the cart is gone', { shoe: { unpaid: 1 }, sock: {} }, 'restock: shoe,sock'],
])('rates the chances when %s', (_, wanted, expected) => expect(chancesFor(wanted, false)).toBe(expected));

it('rates a partial cart by its best item', () => {
  expect(chancesFor({ shoe: { unpaid: 1 }, sock: {} }, true)).toBe('some: shoe,sock');
});
