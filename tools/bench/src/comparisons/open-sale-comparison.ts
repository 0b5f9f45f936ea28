import { mapAtOnce, VirtualBuyer, type BuyerRequest } from '@floodgate/platform/load';

import { readLockedUs, underLock } from '../crowd/queue-lock.js';
import { cpuPerOperation, perSecond, startMeter, type Measurement } from '../measurement.js';
import type { FloodgateSubject } from '../subjects/floodgate-subject.js';
import { Browsers } from '../subjects/shop.js';
import { extraOf, keyFigure, times, type Comparison, type RoundOptions } from './comparison.js';
import { settled } from './sales.js';

interface Way {
  readonly type: 'queue' | 'first-come';
  buy(this: void, browsers: Browsers, buyer: VirtualBuyer<BuyerRequest>): Promise<unknown>;
}

const ways: Readonly<Record<string, Way>> = {
  entry: { type: 'queue', buy: (browsers, buyer) => browsers.demand(200, buyer.enter()) },
  direct: {
    type: 'first-come',
    async buy(browsers, buyer) {
      const { token } = await browsers.demand(200, buyer.takeEntryToken());
      return browsers.demand(202, buyer.reserve(String(token)));
    },
  },
};

/** Both ways get the same number of buyers, chosen so that a round takes about `--seconds` on two cores. */
const buyersPerSecond = 1_500;
/** The other services handle orders in batches, and their CPU time counts too. */
const followedWithinMs = 1_500;
const ceiling = 'ceiling of one queue, orders per second';
const warm = new Set<string>();

/** Measures what the queue costs when nobody has to wait, and how much of that is serial. */
export const openSale: Comparison = {
  name: 'open-sale',
  title: 'Open sale: new buyers get their orders through a queue, or directly in a first-come sale',
  operation: 'sale on record',
  subjects: Object.keys(ways),
  keyFigures: [
    keyFigure('orders per second, entry ÷ direct', times(perSecond, 'entry', 'direct')),
    keyFigure('CPU per order, entry ÷ direct', times(cpuPerOperation, 'entry', 'direct')),
    keyFigure(underLock, extraOf('entry', underLock)),
    keyFigure(ceiling, extraOf('entry', ceiling)),
  ],
  async measure({ floodgate }, name, options) {
    const key = `${floodgate.origin.href} ${name}`;
    if (!warm.has(key)) await measureOrders(floodgate, ways[name]!, options);
    warm.add(key);
    return measureOrders(floodgate, ways[name]!, options);
  },
};

async function measureOrders(
  subject: FloodgateSubject,
  { type, buy }: Way,
  options: RoundOptions,
): Promise<Measurement> {
  const count = Math.ceil(options.seconds * buyersPerSecond);
  const { stage, sale, audit, closeSale } = await subject.makeSale(2 * count, { type });
  const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
  const buyerOf = (nth: number): VirtualBuyer<BuyerRequest> =>
    new VirtualBuyer((call) => call, { saleId: sale.id, items, ...stage.as(`${sale.id}-${nth}`) });
  const buyers = Array.from({ length: count }, (_, nth) => buyerOf(nth));
  const browsers = new Browsers(stage.run.gatewayUrl);
  try {
    const lockedBeforeUs = await readLockedUs(subject);
    const used = startMeter(subject.roots);
    const startedAtMs = performance.now();
    await mapAtOnce(buyers, options.connections, async (buyer) => options.signal.aborted || buy(browsers, buyer));
    const { rows, atMs } = await settled({ persisted: () => subject.rows(sale.id) }, count, options);
    if (rows !== count) throw new Error(`${count} buyers got ${rows} orders`);
    const lockedUs = ((await readLockedUs(subject)) - lockedBeforeUs) / count;
    await stage.pauses.sleep(followedWithinMs);
    const measured = { ...used(), operations: rows, seconds: (atMs - startedAtMs) / 1_000, audit: await audit() };
    await closeSale();
    const hasLock = type === 'queue' && lockedUs > 0;
    return hasLock ? { ...measured, extra: { [underLock]: lockedUs, [ceiling]: 1e6 / lockedUs } } : measured;
  } finally {
    await browsers.close();
    await stage.close();
  }
}
