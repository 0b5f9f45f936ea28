import { setTimeout as pause } from 'node:timers/promises';

import { watchAlarms } from '../drop/alarm-watch.js';
import { dropFigures, readRecords } from '../drop/drop-figures.js';
import { count, listOf, percent } from '../drop/verdict.js';
import { withCrowd, type Venue } from '../drop/with-crowd.js';
import { startMeter, type Measurement } from '../measurement.js';
import type { Comparison } from './comparison.js';

const usualVisitors = 40_000;
const usualArrivalSeconds = 300;
/** The run ends this long after the opening, even if pages are still waiting. */
const patienceMs = 180_000;

/** One whole drop, with the platform and the one-server proxy on one core. */
export const drop: Comparison = {
  name: 'drop',
  title: 'Drop: logged-in visitors arrive, join the queue and get their results, and the winners pay',
  operation: 'visitor',
  subjects: ['floodgate'],
  figures: 'the drop',
  once: true,
  onOneServer: true,
  sendsEmail: true,
  keyFigures: [],
  measure({ floodgate }, _name, options) {
    const visitors = options.visitors ?? usualVisitors;
    const perSecond = options.rate ?? visitors / usualArrivalSeconds;
    return withCrowd(floodgate, { kind: 'drop', visitors, perSecond }, options, async (venue) => {
      const startsAtMs = venue.made.sale.opensAtMs - (visitors * 1_000) / perSecond;
      await venue.generator.play(startsAtMs);
      await pause(Math.max(0, startsAtMs - Date.now()));
      return measureDrop(venue, visitors);
    });
  },
};

/** The sale stays open afterwards, because closing it would send an email to every loser. */
async function measureDrop(venue: Venue, visitors: number): Promise<Measurement> {
  const { made, units, generator, watch } = venue;
  const { id, opensAtMs } = made.sale;
  const meter = startMeter(venue.roots);
  const ended = new AbortController();
  const watchingAlarms = watchAlarms(made.stage.run, ended.signal);
  await watch
    .until(opensAtMs + patienceMs, ({ counts }) => counts.results === visitors && counts.paid === units)
    .finally(() => ended.abort());
  const used = meter();
  const alarms = await watchingAlarms;
  const outcomes = await generator.outcomes();
  const panels = await venue.readPanels();
  await generator.stop();
  const figures = dropFigures(outcomes, await readRecords(made.stage.run.postgres.url, id), opensAtMs);
  const { arrived, requests, slow, paid, connections, bytes } = watch.report.counts;
  const peaks = Object.entries(watch.memoryPeaks);
  const tooLarge = Object.fromEntries(peaks.filter(([name, peak]) => peak > venue.memoryLimits[name]!));
  return {
    ...used,
    operations: arrived,
    memoryBytes: watch.memoryPeaks,
    latencyMs: generator.times.latency,
    audit: await made.audit(),
    invalid: watch.invalid,
    extra: {
      visitors: arrived,
      requests,
      'slow or failed responses': slow,
      'units paid': paid,
      'health alarms': Object.keys(alarms).length,
      ...figures,
      reconnects: connections - arrived,
      'response bytes per visitor': bytes / arrived,
      'sum of the memory peaks, MiB': peaks.reduce((sum, [, peak]) => sum + peak, 0) / 2 ** 20,
    },
    remarks: [
      `${paid} of ${units} units paid, ${percent(slow / requests, 2)} of responses slow or failed, ${figures['passed buyers']} buyers passed, ${figures['pages without a result']} pages without a result.`,
      `The proxy was sized for ${mebibytes(venue.memoryLimits['proxy']!)}. Above their container's limit: ${listOf(tooLarge, mebibytes)}.`,
      `Health alarms, with the number of readings that showed them: ${listOf(alarms)}.`,
      ...watch.remarks,
      ...panels,
    ],
  };
}

const mebibytes = (bytes: number): string => `${count(bytes / 2 ** 20)} MiB`;
