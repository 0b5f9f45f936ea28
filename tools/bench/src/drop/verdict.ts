import { lateMs, type Counts } from './visitor-group.js';

/** Above this share of its core, the generator delays requests and responses by itself. */
export const generatorLoadMax = 0.9;
const lateShareMax = 0.01;

/**
 * Why a run says nothing about the platform, or undefined if it is valid.
 * @param peak the generator's share of its core in its busiest sample
 */
export function whyInvalid(
  peak: number,
  { timers, lateTimers }: Pick<Counts, 'timers' | 'lateTimers'>,
): string | undefined {
  if (peak > generatorLoadMax) return `the load generator used ${percent(peak)} of its core`;
  if (lateTimers > timers * lateShareMax)
    return `the load generator was over ${lateMs} ms late for ${percent(lateTimers / timers, 1)} of its actions`;
  return undefined;
}

/** The value that this share of all values does not exceed; 0 if there are none. */
export const quantile = (values: readonly number[], share: number): number =>
  Float64Array.from(values).toSorted()[Math.ceil(values.length * share) - 1] ?? 0;

export const count = (value: number): string => Math.round(value).toLocaleString('en');
export const percent = (share: number, digits: number = 0): string => `${(share * 100).toFixed(digits)}%`;

/** Such as `proxy 30, gateway 12`, largest first. */
export const listOf = (values: Readonly<Record<string, number>>, format: (value: number) => string = count): string =>
  Object.entries(values)
    .toSorted(([, a], [, b]) => b - a)
    .map(([name, value]) => `${name} ${format(value)}`)
    .join(', ') || 'none';
