import { startMeter } from '../measurement.js';
import { keyFigure, type Comparison } from './comparison.js';

const few = '1,000 on record' as const;
const many = '250,000 on record' as const;
const ordersOf: Readonly<Record<string, number>> = { [few]: 1_000, [many]: 250_000 };

/** Measures how long a sale is closed while its lanes are loaded again. A load reads all reservations, also released ones. */
export const rebuild: Comparison = {
  name: 'rebuild',
  title: 'Time from the loss of Redis’s scripts until a buyer gets a unit again',
  operation: 'reservation on record',
  subjects: [few, many],
  keyFigures: [few, many].map((subject) =>
    keyFigure(`seconds closed, ${subject}`, (round) => round.get(subject)?.seconds ?? NaN),
  ),
  async measure({ floodgate }, name, { signal }) {
    const operations = ordersOf[name]!;
    const lose = await floodgate.loseScripts(operations);
    const used = startMeter(floodgate.roots);
    await lose(signal);
    return { operations, ...used() };
  },
};
