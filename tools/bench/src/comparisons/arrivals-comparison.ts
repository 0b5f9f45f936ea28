import { setTimeout as pause } from 'node:timers/promises';

import { withCrowd } from '../drop/with-crowd.js';
import { cpuPerOperation, startMeter, totalUs } from '../measurement.js';
import { keyFigure, times, type Comparison } from './comparison.js';

const usualPerSecond = 150;
/** The first visitors are not measured. They warm up the code, and a cached page takes ten seconds to show the sale's queue. */
const warmUpSeconds = { nginx: 3, floodgate: 11 };

/**
 * A TLS handshake costs the client more than the server, so one core of visitors cannot saturate one core of nginx. Both subjects
 * therefore get the same fixed rate, and their capacity is calculated from the CPU time per visitor.
 */
export const arrivals: Comparison = {
  name: 'arrivals',
  title: 'Arrivals: a visitor connects, loads the page and joins the queue, beside nginx alone serving the same files',
  operation: 'visitor',
  subjects: ['floodgate', 'nginx'],
  figures: 'arrivals',
  onOneServer: true,
  keyFigures: [keyFigure('arrivals per second, floodgate ÷ nginx alone', times(cpuPerOperation, 'nginx', 'floodgate'))],
  measure({ floodgate }, name, options) {
    const perSecond = options.rate ?? usualPerSecond;
    const isAlone = name === 'nginx';
    const leadSeconds = warmUpSeconds[isAlone ? 'nginx' : 'floodgate'];
    const visitors = Math.ceil(perSecond * (leadSeconds + options.seconds + 1));
    const shape = { kind: isAlone ? 'files' : 'queue', visitors, perSecond } as const;
    return withCrowd(floodgate, shape, options, async ({ roots, generator, watch }) => {
      await generator.play(Date.now());
      await pause(leadSeconds * 1_000, undefined, { signal: options.signal });
      const before = (await generator.report()).counts;
      const meter = startMeter(isAlone ? { proxy: roots['proxy']! } : roots);
      await watch.until(Date.now() + options.seconds * 1_000);
      const after = (await generator.report()).counts;
      const used = meter();
      const operations = isAlone ? after.arrived - before.arrived : after.entered - before.entered;
      return {
        ...used,
        operations,
        latencyMs: generator.times.latency,
        invalid: watch.invalid,
        extra: {
          'arrivals per second and core, from the CPU time': (operations * 1e6) / totalUs(used.cpuUs),
          'slow or failed responses': after.slow - before.slow,
          'response bytes per visitor': (after.bytes - before.bytes) / operations,
        },
        remarks: after.slow > before.slow || Object.keys(watch.report.errors).length > 0 ? watch.remarks : [],
      };
    });
  },
};
