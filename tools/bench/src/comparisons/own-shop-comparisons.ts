import { cpuPerOperation } from '../measurement.js';
import { accepted } from './accepted-comparison.js';
import { keyFigure, times, type Comparison } from './comparison.js';
import { refused } from './refused-comparison.js';
import { measureSales } from './sales.js';

/** A call from a shop's server may cost this many times the CPU time of a buyer's own request. */
const target = 1.5;
/** A shop's call waits for its order. With few connections the platform would mostly idle, and store orders in tiny batches. */
const connections = 500;

/** Makes a measurement of buyers' own requests for `placeShopOrder` too, and divides the two. */
const throughShop = (ofBuyers: Comparison, title: string): Comparison => ({
  ...ofBuyers,
  name: `shop-${ofBuyers.name}`,
  title,
  subjects: ['floodgate', 'own-shop'],
  ownVersion: true,
  keyFigures: [
    keyFigure(
      `CPU, the shop's call ÷ the buyer's own (target: at most ${target})`,
      times(cpuPerOperation, 'own-shop', 'floodgate'),
    ),
  ],
});

/** The shop's call answers with the stored order, so the buyer's figure includes a status request. It has no entry token. */
export const shopAccepted: Comparison = {
  ...throughShop(accepted, "Own shop, accepted: a shop's server places an order"),
  measure: (arena, subject, options) =>
    measureSales(arena.subject(subject), { ...options, connections }, { readsStatus: subject === 'floodgate' }),
};
export const shopRefused = throughShop(refused, "Own shop, refused: a shop's server finds the sale sold out");
