import type { Latency } from '@floodgate/platform/load';

import { readExactCpu, readMemory, usedBetween, type Roots } from './process-cpu.js';

/** The result of one round for one subject. */
export interface Measurement {
  /** Number of answered requests or stored sales. Costs are divided by it. */
  readonly operations: number;
  /** From the first request until the last operation was done. */
  readonly seconds: number;
  /** CPU microseconds of all operations together, by process. */
  readonly cpuUs: Readonly<Record<string, number>>;
  /** Measured from the time at which the request was due; absent if no response was awaited. */
  readonly latencyMs?: Latency;
  /** Memory of each process at the end, without shared memory. */
  readonly memoryBytes: Readonly<Record<string, number>>;
  /** HTTP answers by status; 0: no response. */
  readonly answers?: Readonly<Record<string, number>>;
  /** Further figures by name. */
  readonly extra?: Readonly<Record<string, number>>;
  /** Sentences for the readers of the report. */
  readonly remarks?: readonly string[];
  /** Why the figures say nothing about the subject, such as a saturated load generator. */
  readonly invalid?: string;
  /** The verdict of the audit, if the subject has one. */
  readonly audit?: 'clean' | 'broken' | 'unknown';
}

/** Begins to measure these processes. @returns a function that reads what they have used since then */
export function startMeter(roots: Roots): () => Pick<Measurement, 'seconds' | 'cpuUs' | 'memoryBytes'> {
  const before = readExactCpu(roots);
  const startedAtMs = performance.now();
  return () => ({
    seconds: (performance.now() - startedAtMs) / 1_000,
    cpuUs: usedBetween(before, readExactCpu(roots)),
    memoryBytes: readMemory(roots),
  });
}

/** The CPU time of all processes together. */
export const totalUs = (cpuUs: Measurement['cpuUs']): number => Object.values(cpuUs).reduce((sum, us) => sum + us, 0);
/** CPU microseconds per operation, all processes together. */
export const cpuPerOperation = ({ cpuUs, operations }: Measurement): number => totalUs(cpuUs) / operations;
export const perSecond = ({ operations, seconds }: Measurement): number => operations / seconds;
