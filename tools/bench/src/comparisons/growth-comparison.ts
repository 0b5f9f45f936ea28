import { cpuPerOperation, type Measurement } from '../measurement.js';
import { atMost, extraOf, type Arena, type Comparison, type RoundOptions } from './comparison.js';
import { measureSales, warmUp } from './sales.js';

/** Besides orders, each round also adds sales: one per this many orders. */
const ordersPerSale = 5_000;

/**
 * Measures whether a sale costs more if the database contains many old orders. Costs are relative to bare HTTP requests of the
 * same minute, because the speed of a machine varies.
 */
export const growth: Comparison = {
  name: 'growth',
  title: 'The same sale again, with more orders and sales on record (`--orders`)',
  operation: 'sale on record',
  subjects: ['floodgate'],
  targets: [
    atMost('CPU per sale, after ÷ before', extraOf('floodgate', 'after ÷ before'), { must: 1.25, stretch: 1.1 }),
  ],
  warmUp,
  async measure(arena, _name, options) {
    const before = await relativeToFloor(arena, options);
    const { orders, signal } = options;
    await arena.floodgate.grow({ orders, sales: Math.round(orders / ordersPerSale) }, signal);
    const after = await relativeToFloor(arena, options);
    return { ...after.sale, extra: { ...after.sale.extra, 'after ÷ before': after.times / before.times } };
  },
};

async function relativeToFloor(arena: Arena, options: RoundOptions): Promise<{ sale: Measurement; times: number }> {
  const sale = await measureSales(arena.floodgate, options);
  const bare = await measureSales(arena.subject('floor'), options);
  return { sale, times: cpuPerOperation(sale) / cpuPerOperation(bare) };
}
