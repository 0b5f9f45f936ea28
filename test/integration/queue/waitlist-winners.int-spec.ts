import { afterAll, beforeAll, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { PurchaseFixture } from '../../../apps/order/src/support/purchase-fixture.js';
import { itemCount, ModelledSale } from './modelled-sale.js';

/** `QUEUE_SEEDS=1-1000` simulates other sales. */
const [from = 1, to = from] = (process.env['QUEUE_SEEDS'] ?? '1-8').split('-').map(Number);
const seeds = Array.from({ length: to - from + 1 }, (_, index) => from + index);

const cart = fc
  .array(fc.constantFrom(0, 0, 0, 1, 1, 2), { minLength: itemCount, maxLength: itemCount })
  .filter((quantities) => quantities.some((quantity) => quantity > 0));
const drawnEntries = fc.uniqueArray(fc.record({ number: fc.integer({ min: 1, max: 99 }), cart }), {
  selector: ({ number }) => number,
  minLength: 12,
});

const acts = {
  enter: (sale, { cart }) => sale.enter(cart),
  change: (sale, { choice, cart }) => sale.changeEntry(choice, cart),
  leave: (sale, { choice }) => sale.leave(choice),
  block: (sale, { choice }) => sale.block(choice),
  restock: (sale, { cart }) => sale.restock(cart),
  expire: (sale, { choice }) => sale.endOrder(choice, 'expired'),
  refund: (sale, { choice }) => sale.endOrder(choice, 'refunded'),
  pause: (sale) => sale.setPaused(true),
  resume: (sale) => sale.setPaused(false),
} satisfies Record<string, (sale: ModelledSale, input: { choice: number; cart: number[] }) => Promise<void>>;
const act = fc.constantFrom(...(Object.keys(acts) as (keyof typeof acts)[]));
const events = fc.array(fc.record({ act, choice: fc.nat(99), cart }), { minLength: 20, maxLength: 30 });

let fixture: PurchaseFixture;
beforeAll(async () => {
  fixture = await PurchaseFixture.start();
});
afterAll(() => fixture.drop());

it.each(seeds)('the waitlist picks the same winners as the reference model in sale %i', (seed) =>
  fc.assert(
    fc.asyncProperty(drawnEntries, events, async (drawn, events) => {
      const sale = await ModelledSale.open(fixture, drawn);
      for (const event of events) {
        await acts[event.act](sale, event);
        await sale.settle();
        const expected = sale.model.orders.toSorted((one, other) => (one.person < other.person ? -1 : 1));
        expect((await sale.orders()).map(({ person, items }) => ({ person, items }))).toEqual(expected);
      }
    }),
    { seed, numRuns: 1, unbiased: true, endOnFailure: true },
  ),
);
