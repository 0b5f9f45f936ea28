import { setLogLevel } from '@floodgate/platform';
import { afterAll, beforeAll, it } from '@jest/globals';
import * as fc from 'fast-check';
import { PurchaseFixture } from '../../../apps/order/src/support/purchase-fixture.js';
import { QueueFixture } from '../../../apps/order/src/support/queue-fixture.js';
import { ModelledSale, type Wanted } from './modelled-sale.js';

/** `QUEUE_SEEDS=1-1000` simulates other sales. */
const [from = 1, to = from] = (process.env['QUEUE_SEEDS'] ?? '1-12').split('-').map(Number);
const seeds = Array.from({ length: to - from + 1 }, (_, index) => from + index);

const perItem = <T>(value: fc.Arbitrary<T>) => fc.array(value, { minLength: 3, maxLength: 3 });
const cart = perItem(fc.constantFrom(0, 0, 0, 1, 1, 2)).filter((quantities) => quantities.some(Boolean));
const wanted = fc.record({ cart, allowPartial: fc.boolean(), essentials: fc.constantFrom(0, 0, 1, 2) });

const acts = {
  enter: (sale, { wanted }) => sale.enter(wanted),
  enterAgain: (sale, { choice, wanted }) => sale.enterAgain(choice, wanted),
  leave: (sale, { choice }) => sale.leave(choice),
  buyDirectly: (sale, { choice, wanted }) => sale.buyDirectly(choice, wanted.cart),
  block: (sale, { choice }) => sale.toggleBlock(choice),
  restock: (sale, { wanted }) => sale.restock(wanted.cart),
  changePrice: (sale, { choice }) => sale.changePrice(choice),
  expire: (sale, { choice }) => sale.endOrder(choice, 'expired'),
  refund: (sale, { choice }) => sale.endOrder(choice, 'refunded'),
  pauseOrResume: (sale, { choice }) => sale.setPaused(choice % 3 === 0),
} satisfies Record<string, (sale: ModelledSale, input: { choice: number; wanted: Wanted }) => Promise<void>>;

const event = fc.record({
  act: fc.constantFrom(...(Object.keys(acts) as (keyof typeof acts)[])),
  choice: fc.nat(99),
  wanted,
  isRedisDown: fc.constantFrom(false, false, true),
});
const plan = fc.record({
  quotas: perItem(fc.integer({ min: 1, max: 7 })),
  perAccount: fc.constantFrom(null, 3, 4),
  entries: fc.array(wanted, { minLength: 8, maxLength: 14 }),
  events: fc.array(event, { minLength: 15, maxLength: 25 }),
  front: fc.oneof(fc.constant(0), fc.integer({ min: 1, max: 8 })),
  extras: perItem(fc.constantFrom(false, false, true)),
});

let at: PurchaseFixture;
let queue: QueueFixture;
beforeAll(async () => {
  setLogLevel('warn');
  at = await PurchaseFixture.start();
  queue = new QueueFixture(at);
});
afterAll(() => at.drop());

it.each(seeds)('the queue picks the same winners as the reference model in sale %i', (seed) =>
  fc.assert(
    fc.property(plan, async ({ entries, events, front, ...terms }) => {
      const sale = await ModelledSale.announce(at, queue, { ...terms, seed });
      await sale.open(entries, front);
      await sale.settle({ isRedisDown: false });
      for (const { act, isRedisDown, ...input } of events) {
        await acts[act](sale, input);
        await sale.settle({ isRedisDown });
      }
      await sale.settle({ isRedisDown: false });
      await sale.expectPositions();
      await sale.expectVerifiedExport();
    }),
    { seed, numRuns: 1, plugins: [fc.unbiased()], endOnFailure: true },
  ),
);
