import { fullName, type Suite } from '../feature.js';
import { catalogue, pastSessions } from './channel-suites.js';
import { lists } from './list-suite.js';
import { backlog, orders, stuckRefunds } from './order-suites.js';
import { queue, raffle } from './queue-suites.js';
import { items, quiet, sales } from './sale-suites.js';
import { ownShop } from './own-shop-suite.js';

/** In the order in which they run. `quiet` needs an empty platform, and `stuck-refunds` leaves work behind. */
export const suites: readonly Suite[] = [
  quiet,
  sales,
  items,
  lists,
  queue,
  raffle,
  catalogue,
  pastSessions,
  ownShop,
  backlog,
  orders,
  stuckRefunds,
];

/** The suites with only the features whose full name contains one of these strings. @throws if a string matches none */
export function selectFeatures(parts: readonly string[]): Suite[] {
  const names = suites.flatMap((suite) => suite.features.map((feature) => fullName(suite, feature)));
  const unknown = parts.find((part) => part === '' || !names.some((name) => name.includes(part)));
  if (unknown !== undefined) throw new Error(`no feature's name contains "${unknown}". They are:\n${names.join('\n')}`);
  return suites
    .map((suite) => ({
      ...suite,
      features: suite.features.filter((feature) => parts.some((part) => fullName(suite, feature).includes(part))),
    }))
    .filter(({ features }) => features.length > 0);
}
