import { setTimeout as pause } from 'node:timers/promises';

import { startMeter } from '../measurement.js';
import type { Comparison } from './comparison.js';

/** Jobs become idle ten seconds after their last work. */
const calmSeconds = 12;

/** Measures what a platform costs while nothing happens. It comes first, so the platform has no sale yet. */
export const idle: Comparison = {
  name: 'idle',
  title: 'Idle: no sale and no request',
  operation: 'second',
  subjects: ['floodgate'],
  duet: true,
  keyFigures: [],
  warmUp: (_subject, { signal }) => pause(calmSeconds * 1_000, undefined, { signal }),
  async measure({ floodgate }, _name, { duet, seconds, signal }) {
    await duet?.meet();
    const used = startMeter(floodgate.roots);
    await pause(seconds * 1_000, undefined, { signal });
    return { operations: seconds, ...used() };
  },
};
