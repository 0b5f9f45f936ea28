import { load } from '../load/load.js';
import { cpuPerOperation, perSecond, startMeter } from '../measurement.js';
import { keyFigure, times, type Comparison } from './comparison.js';
import { warmUp } from './sales.js';

/** Measures refusals after a sale has sold out. Most requests of a flash sale are such refusals. */
export const refused: Comparison = {
  name: 'refused',
  title: 'Refused: a grab in a sale that is sold out',
  operation: 'refusal',
  subjects: ['floodgate', 'tutorial', 'tuned', 'floor'],
  duet: true,
  keyFigures: [
    keyFigure('CPU, floodgate ÷ bare early reply', times(cpuPerOperation, 'floodgate', 'floor')),
    keyFigure('CPU, tutorial ÷ floodgate', times(cpuPerOperation, 'tutorial', 'floodgate')),
    keyFigure('refusals per second, floodgate ÷ tutorial', times(perSecond, 'floodgate', 'tutorial')),
  ],
  warmUp,
  async measure(arena, name, options) {
    const subject = arena.subject(name);
    const { origin, request, audit } = await subject.offer(0);
    await options.duet?.meet();
    const used = startMeter(subject.roots);
    const { answers, latencyMs, seconds } = await load({ ...options, origin, request, perSecond: null });
    return {
      operations: answers.get(409) ?? 0,
      ...used(),
      seconds,
      latencyMs,
      answers: Object.fromEntries(answers),
      audit: await audit?.(),
    };
  },
};
