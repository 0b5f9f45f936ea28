import { readFileSync } from 'node:fs';
import path from 'node:path';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { InstalledEdge } from '@floodgate/local-platform/edge/installed-edge.js';
import type { Measurement } from '../measurement.js';
import { provideH2load } from '../opening/page-loads.js';
import { count, percent, playOpening, type OpeningResult, type OpeningShape } from '../opening/play-opening.js';
import { boundsOf, nextCrowd } from '../opening/search.js';
import { loadStorefront } from '../opening/storefront.js';
import { pinned } from '../pinned.js';
import type { FloodgateSubject } from '../subjects/floodgate-subject.js';
import { keyFigure, times, type Comparison, type RoundOptions } from './comparison.js';

/** Real visitors arrive over minutes, and pay more slowly. So this opening is harder than a real one with as many visitors. */
export const openingShape: OpeningShape = {
  units: 500,
  sizes: 8,
  arrivalSeconds: 30,
  drawSeconds: 15,
  thinkMs: { least: 2_000, most: 6_000 },
};
const warmUp = {
  visitors: 400,
  units: 200,
  sizes: 8,
  arrivalSeconds: 3,
  drawSeconds: 1,
  thinkMs: { least: 0, most: 1_000 },
};
const firstCrowd = 3_200;
/** No step begins after this time, so that two versions are measured within ten minutes. */
const searchMs = 200_000;
/** Files for other things than the visitors' connections: the provider, logs. */
const otherFiles = 1_000;
/** Above this share of its core, the load generator delays requests and responses. */
const generatorLoadMax = 0.9;

/** Finds the largest crowd that the platform and the proxy of one server hold together on one core. */
export const opening: Comparison = {
  name: 'opening',
  title: `Opening: the largest crowd that buys all ${openingShape.units} units, with 99 % of all responses within a second`,
  operation: 'visitor',
  subjects: ['floodgate'],
  figures: 'largest crowd',
  once: true,
  onOneServer: true,
  keyFigures: [],
  versionKeyFigures: (ours, others) => [
    keyFigure(
      'visitors, this version ÷ the other',
      times(({ extra }) => extra!['visitors']!, ours, others),
    ),
  ],
  measure: async ({ floodgate }, _name, options) => {
    const edge = await InstalledEdge.start({ gatewayUrl: floodgate.run.gatewayUrl });
    try {
      const roots = { ...floodgate.roots, proxy: edge.pid };
      return await pinned(roots, () => search(floodgate, edge, options), [floodgate.providerPid]);
    } finally {
      await edge.stop();
    }
  },
};

async function search(
  subject: FloodgateSubject,
  edge: InstalledEdge,
  { visitors, signal, note }: RoundOptions,
): Promise<Measurement> {
  const untilMs = performance.now() + searchMs;
  const filesMax = openFilesMaxOf(process.pid);
  const limits = { least: 2 * openingShape.units, most: filesMax - otherFiles };
  if (visitors !== null && (visitors < limits.least || visitors > limits.most))
    throw new Error(
      `--visitors must be from ${limits.least} to ${limits.most}, with ${filesMax} open files (ulimit -n)`,
    );
  const h2load = await provideH2load(path.join(repositoryRoot(), '.floodgate/logs/apt.log'));
  const storefront = await loadStorefront(subject.checkout);
  const common = { edge, h2load, storefront, isPatient: visitors !== null, signal, note };
  note(`opening · warming up ${subject.checkout}`);
  const { audit } = await playOpening(subject, { ...common, ...warmUp });
  if (audit !== 'clean') throw new Error(`after the warm-up, the audit is ${audit}`);
  const steps: OpeningResult[] = [];
  let next: number | null = visitors ?? Math.min(firstCrowd, limits.most);
  while (next !== null) {
    note(`opening · ${count(next)} visitors`);
    steps.push(await playOpening(subject, { ...common, ...openingShape, visitors: next }));
    note(`opening · ${lineOf(steps.at(-1)!)}`);
    next = visitors === null && performance.now() < untilMs ? nextCrowd(steps, limits) : null;
  }
  return measurementOf(steps, limits.most);
}

/** The figures are those of the largest crowd that was held, or else of the smallest one. */
function measurementOf(steps: readonly OpeningResult[], visitorsMax: number): Measurement {
  const { held, failed } = boundsOf(steps);
  const { visitors, seconds, cpuUs, memoryBytes, latencyMs, requests, load, passed, held: waits } = (held ?? failed)!;
  return {
    operations: visitors,
    seconds,
    cpuUs,
    memoryBytes,
    latencyMs,
    audit: steps.find(({ audit }) => audit !== 'clean')?.audit ?? 'clean',
    extra: {
      visitors: held?.visitors ?? 0,
      'smallest crowd that failed': failed?.visitors ?? 0,
      'overtaken visitors': passed.overtaken,
      'visitors passed because they asked late': passed.late,
      'wait for lower numbers, p99 ms': waits.ms.p99,
      'requests per visitor': requests / visitors,
      'requests of a loser without pictures, median': (held ?? failed)!.requestsOfLoser,
      'platform while they arrive, % of its core': load.arrival * 100,
      'platform at its peak, % of its core': load.platformPeak * 100,
      'load generator at its peak, % of its core': load.generatorPeak * 100,
    },
    remarks: [...steps.map(lineOf), limitOf(held, failed, visitorsMax)],
  };
}

function limitOf(held: OpeningResult | undefined, failed: OpeningResult | undefined, visitorsMax: number): string {
  if (failed && failed.load.generatorPeak > Math.min(generatorLoadMax, failed.load.platformPeak))
    return 'The load generator was at its limit in the crowd that failed, so the platform may hold more.';
  if (failed) return 'The platform limits the result.';
  return held!.visitors >= visitorsMax
    ? 'The limit of open files (ulimit -n) allows no larger crowd, so the platform may hold more.'
    : 'No crowd that was tried has failed, so the platform may hold more.';
}

function lineOf(result: OpeningResult): string {
  const { visitors, isHeld, paid, slowShare, failures, latencyMs, held, passed, load, audit } = result;
  return [
    `${count(visitors)} visitors: ${isHeld ? 'held' : 'failed'}`,
    `${paid} units paid`,
    ...(result.unpaid > 0 ? [`${count(result.unpaid)} could not pay`] : []),
    `${percent(slowShare, 2)} slow`,
    `p99 ${count(Math.round(latencyMs.p99))} ms`,
    `${count(passed.overtaken)} overtaken, ${count(passed.late)} late`,
    `${count(held.count)} waited for lower numbers, p99 ${count(Math.round(held.ms.p99))} ms`,
    ...[...failures].map(([status, all]) => `${count(all)} × ${status === 0 ? 'no response' : status}`),
    `platform ${percent(load.platformPeak)}, generator ${percent(load.generatorPeak)}`,
    `proxy ${Math.round(result.memoryBytes['proxy']! / 2 ** 20)} MiB`,
    ...result.tooLarge.map((name) => `${name} is above its memory limit`),
    `audit ${audit}`,
  ].join(' · ');
}

const openFilesMaxOf = (pid: number): number =>
  Number(/^Max open files +(\d+)/m.exec(readFileSync(`/proc/${pid}/limits`, 'latin1'))?.[1] ?? Infinity);
