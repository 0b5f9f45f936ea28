import { prospectsOf } from '@floodgate/client';
import { expect, it } from '@jest/globals';
import { chancesOf } from '../../../apps/order/src/queue/waitlist/chances.js';

const standings = [0, 1, 3].flatMap((free) =>
  [0, 1, 4].flatMap((unpaid) => [0, 1, 2, 9].map((ahead) => ({ free, unpaid, ahead }))),
);
const items = [
  { itemId: 'shoe', quantity: 1, ahead: null },
  { itemId: 'socks', quantity: 2, ahead: null },
];

it.each([
  { allowPartial: false },
  { allowPartial: true },
  { allowPartial: true, essentialItemIds: ['socks'] },
  { allowPartial: true, extraItemIds: ['socks'] },
])('the page gives the same chances as the email for a cart with %j', (terms) => {
  const cart = { items, ...terms };
  const seen = new Set();
  for (const shoe of standings)
    for (const socks of standings) {
      const wanted = [shoe, socks].map((one, at) => ({ ...one, itemId: items[at]!.itemId }));
      const supply = wanted.map((one) => ({ ...one, inWaves: 0, nextWaveAtMs: null }));
      const emailed = chancesOf(cart, supply, (itemId) => (itemId === 'shoe' ? shoe : socks).ahead);
      const stock = wanted.map(({ itemId, free, unpaid }) => ({ id: itemId, remaining: free, unpaid }));
      const { chance, missing } = prospectsOf(cart, { items: wanted }, { items: stock });
      expect({ wanted, chance, missing: chance && missing }).toEqual({
        wanted,
        chance: emailed?.chance ?? null,
        missing: emailed?.missing.map(({ itemId }) => itemId) ?? null,
      });
      seen.add(chance);
    }
  expect(seen).toEqual(new Set([null, 'some', 'low', 'restock']));
});
