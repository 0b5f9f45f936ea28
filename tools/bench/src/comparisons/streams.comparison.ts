import { setTimeout as delay } from 'node:timers/promises';

import { startMeter } from '../measurement.js';
import { readMemory } from '../process-cpu.js';
import { atMost, extraOf, type Comparison } from './comparison.js';

/** Below the usual limit of 20,000 open files per process. */
const streams = 15_000;
const kibibyte = 1_024;
/**
 * A gateway allows 20,000 streams by default (`streams.open-max`), and its memory limit in k8s/base includes 375 MiB for them.
 */
const mostKib = 19.2;
/** The gateway's memory without streams. */
let emptyBytes = Infinity;

/** Measures the memory of idle event streams, and the CPU time of their heartbeats. */
export const streamed: Comparison = {
  name: 'streams',
  title: `${streams.toLocaleString('en')} buyers who follow their reservations by events`,
  operation: 'open stream',
  subjects: ['floodgate'],
  targets: [
    atMost('memory of the gateway per stream, KiB', extraOf('floodgate', 'KiB per stream'), {
      must: mostKib,
      stretch: mostKib / 2,
    }),
  ],
  async measure({ floodgate }, _name, { seconds, signal }) {
    const following = await floodgate.follow(streams);
    // Processes do not return memory, so later rounds start with more. Use the lowest value.
    emptyBytes = Math.min(emptyBytes, readMemory(floodgate.roots)['gateway']!);
    try {
      await following.open();
      const used = startMeter(floodgate.roots);
      await delay(seconds * 1_000, undefined, { signal });
      const { cpuUs, memoryBytes } = used();
      const perStream = (memoryBytes['gateway']! - emptyBytes) / streams;
      return { operations: streams, seconds, cpuUs, memoryBytes, extra: { 'KiB per stream': perStream / kibibyte } };
    } finally {
      following.close();
    }
  },
};
