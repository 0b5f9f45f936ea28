import type { Schemas } from '@floodgate/client';
import type { Health } from '../health/health.js';

type StageName = Schemas['HealthStage']['name'];

/** The stages' rates in one verdict. */
export interface Sample {
  atMs: number;
  rates: Partial<Record<StageName, number | null>>;
}

export const sparklineSize = [100, 30] as const;
/** The time axis starts at a minute, and grows to five as the page stays open. */
const spanMs = { min: 60_000, max: 300_000 };
/** Verdicts come every five seconds. After a longer silence, the line has a gap. */
const gapMs = 15_000;

/** Adds a verdict's rates, unless it is no newer than the last one, as happens behind a load balancer. */
export function withSample(samples: readonly Sample[], { at, stages }: Health): readonly Sample[] {
  const atMs = Date.parse(at);
  if (!stages || atMs <= (samples.at(-1)?.atMs ?? 0)) return samples;
  const rates = Object.fromEntries(stages.map(({ name, perSecond }) => [name, perSecond]));
  return [...samples.filter((sample) => atMs - sample.atMs <= spanMs.max), { atMs, rates }];
}

/** SVG paths of a stage's rate, newest on the right. Nothing is drawn where the rate is unknown. */
export function sparklineOf(samples: readonly Sample[], stage: StageName): { line: string; area: string } {
  const [width, height] = sparklineSize;
  const endMs = samples.at(-1)?.atMs ?? 0;
  const shownMs = Math.max(spanMs.min, endMs - (samples[0]?.atMs ?? 0));
  const top = Math.max(1, ...samples.map(({ rates }) => rates[stage] ?? 0));
  const runs: [x: number, y: number][][] = [];
  let lastMs = -Infinity;
  for (const { atMs, rates } of samples) {
    const rate = rates[stage] ?? null;
    if (rate !== null) {
      if (atMs - lastMs > gapMs) runs.push([]);
      runs.at(-1)!.push([Math.round(width * (1 - (endMs - atMs) / shownMs)), Math.round(height * (1 - rate / top))]);
    }
    lastMs = rate === null ? -Infinity : atMs;
  }
  return {
    line: runs.map((run) => `M${run.join(' ')}`).join(''),
    area: runs.map((run) => `M${run[0]![0]},${height} ${run.join(' ')}V${height}z`).join(''),
  };
}
