import { errorText } from '../errors.js';
import { createLogger, setLogLevel } from '../telemetry/logger.js';
import { gaugeSources, metrics } from '../telemetry/metrics.js';
import { traceWith } from '../telemetry/trace.js';
import type { LevelWithSilent } from 'pino';

const maxMs = { development: 1_000, test: 50, production: 8_000 } as const;

/** How long a hot path runs at most, in milliseconds. Tests start many services, and each of them serves few buyers. */
export const warmUpMaxMs = (mode: keyof typeof maxMs): number => maxMs[mode];

/**
 * Runs the hot path of a service before it starts, so that the first buyers do not wait for the compiler. The warm-up leaves no traces: it
 * uses separate objects, logs nothing, and restores the metrics. A failure is logged, and the service starts without the warm-up.
 * Without warm-ups, an order of the first second costs about twice as much CPU.
 */
export async function warmUp(
  name: string,
  run: () => Promise<void>,
  logLevel: LevelWithSilent = 'info',
): Promise<void> {
  setLogLevel('silent');
  await logFailure(name, async () => {
    try {
      await withoutMetrics(run);
    } finally {
      setLogLevel(logLevel);
    }
  });
}

/** Restores the metrics after a warm-up, and records no spans during it, because nobody made its reservations. */
export async function withoutMetrics(run: () => Promise<void>): Promise<void> {
  const restore = keepMetrics();
  const tracer = traceWith(undefined);
  try {
    await run();
  } finally {
    traceWith(tracer);
    restore();
  }
}

/** Runs a warm-up and only logs its failure: the service starts without it, and its first buyers wait a little longer. */
export async function logFailure(name: string, run: () => Promise<void>): Promise<void> {
  const logger = createLogger('warm-up');
  const startedMs = performance.now();
  const before = process.cpuUsage();
  try {
    await run();
    const { user, system } = process.cpuUsage(before);
    const ms = Math.round(performance.now() - startedMs);
    logger.debug({ ms, cpuMs: Math.round((user + system) / 1_000) }, `${name} is warm`);
  } catch (error) {
    logger.warn(`${name} starts cold: ${errorText(error)}`);
  }
}

/** Where the Prometheus client keeps a metric's series. Its public `reset` would also remove series that start at 0. */
interface StoredMetric {
  type: string;
  store: {
    values(): Iterable<{ labels: object }>;
    merge(labels: object, series: object): void;
    clear(): void;
  };
}

function keepMetrics(): () => void {
  const kept = (metrics.getMetricsAsArray() as unknown as StoredMetric[])
    // A summary can't be cloned, and the only one describes the event loop.
    .filter(({ type }) => type !== 'summary')
    .map((metric) => ({ metric, series: structuredClone([...metric.store.values()]) }));
  const sources = gaugeSources.map((source) => ({ source, read: source.read }));
  return () => {
    for (const { source, read } of sources) source.read = read;
    for (const { metric, series } of kept) {
      metric.store.clear();
      for (const one of series) metric.store.merge(one.labels, one);
    }
  };
}
