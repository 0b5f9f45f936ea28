import { perSecond } from '../measurement.js';
import { pinned } from '../pinned.js';
import { keyFigure, extraOf, type Comparison } from './comparison.js';
import { measureSales } from './sales.js';

const three = '3 times' as const;
const ten = '10 times' as const;
const timesOf: Readonly<Record<string, number>> = { [three]: 3, [ten]: 10 };
/** The number of buyers who wait at once, each with its own connection. */
const connections = 9_000;
/**
 * About as many buyers as there are attempts in a round. Otherwise many buyers would send another attempt after a success. The gateway
 * reads such attempts even under overload, because they may be repeated requests, which must get their first response again.
 */
const buyers = 40_000;

/** Measures throughput under overload. */
export const overload: Comparison = {
  name: 'overload',
  title: 'Three and ten times as many buyers as can be served, open loop',
  operation: 'sale on record',
  subjects: [three, ten],
  keyFigures: [three, ten].flatMap((subject) => [
    keyFigure(`sales on record per second, ${subject} too many buyers ÷ at its best`, extraOf(subject, 'of the best')),
    keyFigure(`answer to a reservation, p99 ms, ${subject} too many`, extraOf(subject, 'answer p99 ms')),
    keyFigure(
      `answer to a poll of the status meanwhile, p99 ms, ${subject} too many`,
      extraOf(subject, 'status p99 ms'),
    ),
  ]),
  measure({ floodgate }, name, options) {
    return pinned(floodgate.roots, async () => {
      const best = perSecond(await measureSales(floodgate, options));
      const rate = Math.round(best * timesOf[name]!);
      const over = await measureSales(floodgate, { ...options, connections }, { perSecond: rate, buyers, polls: true });
      return { ...over, extra: { ...over.extra, 'of the best': perSecond(over) / best } };
    });
  },
};
