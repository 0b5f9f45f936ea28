import { readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';

import { withCrowd } from '../drop/with-crowd.js';
import { startMeter, totalUs, type Measurement } from '../measurement.js';
import type { Comparison } from './comparison.js';

const usualVisitors = 8_000;
const usualPerSecond = 130;
/** The time for the last visitors to join the queue. */
const settleMs = 2_000;
const secondsMax = 60;

/** Compares a platform with a waiting crowd with the same platform before anyone came. */
export const waiting: Comparison = {
  name: 'waiting',
  title: 'Waiting: visitors have joined the queue, and keep the page open',
  operation: 'visitor and second',
  subjects: ['floodgate'],
  figures: 'waiting visitors',
  once: true,
  onOneServer: true,
  keyFigures: [],
  measure({ floodgate }, _name, options) {
    const visitors = options.visitors ?? usualVisitors;
    const perSecond = options.rate ?? usualPerSecond;
    const phaseMs = Math.min(options.seconds, secondsMax) * 1_000;
    return withCrowd(
      floodgate,
      { kind: 'queue', visitors, perSecond },
      options,
      async ({ roots, generator, watch }) => {
        const emptyMeter = startMeter(roots);
        await pause(phaseMs, undefined, { signal: options.signal });
        const empty = { ...emptyMeter(), kernelBytes: kernelBytes() };
        await generator.play(Date.now());
        await watch.until(Date.now() + (visitors * 1_000) / perSecond + settleMs);
        const before = watch.report.counts;
        const meter = startMeter(roots);
        await watch.until(Date.now() + phaseMs);
        const full = meter();
        const { entered, connected, requests } = watch.report.counts;
        return {
          ...full,
          operations: entered * full.seconds,
          invalid: watch.invalid,
          extra: {
            'in the queue': entered,
            'still connected': connected,
            'proxy, bytes per connection': (full.memoryBytes['proxy']! - empty.memoryBytes['proxy']!) / connected,
            // Both ends of each connection are on this machine.
            'kernel, bytes per socket': (kernelBytes() - empty.kernelBytes) / (2 * connected),
            '% of the core without visitors': percentOfCore(empty),
            '% of the core while they wait': percentOfCore(full),
          },
          remarks: [
            `Waiting pages sent ${requests - before.requests} requests in ${Math.round(full.seconds)} s.`,
            ...watch.remarks,
          ],
        };
      },
    );
  },
};

const percentOfCore = ({ cpuUs, seconds }: Pick<Measurement, 'cpuUs' | 'seconds'>): number =>
  totalUs(cpuUs) / seconds / 10_000;

/** Of the whole machine. Sockets count towards a container's limit, but not towards the memory of a process. */
const kernelBytes = (): number => Number(/^Slab: +(\d+)/m.exec(readFileSync('/proc/meminfo', 'latin1'))![1]) * 1_024;
