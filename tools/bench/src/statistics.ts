/** The median of several rounds, and their range. */
export interface Spread {
  readonly median: number;
  readonly least: number;
  readonly most: number;
}

/** @throws RangeError if there are no values */
export function spreadOf(values: readonly number[]): Spread {
  const sorted = [...values].sort((a, b) => a - b);
  if (sorted.length === 0) throw new RangeError('no values');
  const middle = sorted.length / 2;
  const median = sorted.length % 2 === 1 ? sorted[Math.floor(middle)]! : (sorted[middle - 1]! + sorted[middle]!) / 2;
  return { median, least: sorted[0]!, most: sorted.at(-1)! };
}

/** A ratio that was measured in several rounds. */
export interface Ratio {
  readonly value: number;
  /** The 95% confidence interval is `value` ± this; null after a single round. */
  readonly margin: number | null;
}

/** Student's t for 95%, from one degree of freedom on. For more, 1.96 + 2.6 ÷ degrees is within 1%. */
const studentT = [12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365];

/**
 * The sum of the dividends ÷ the sum of the divisors, with a pair from each round. Unlike a median, it includes work that comes only in
 * some rounds, such as a job or a garbage collection. @throws RangeError if there are no pairs
 */
export function ratioOf(pairs: readonly (readonly [dividend: number, divisor: number])[]): Ratio {
  if (pairs.length === 0) throw new RangeError('no values');
  const sum = (of: (pair: readonly [number, number]) => number): number =>
    pairs.reduce((total, pair) => total + of(pair), 0);
  const divisors = sum(([, divisor]) => divisor);
  const value = sum(([dividend]) => dividend) / divisors;
  const degrees = pairs.length - 1;
  if (degrees === 0) return { value, margin: null };
  const variance = sum(([dividend, divisor]) => (dividend - value * divisor) ** 2) / degrees;
  const t = studentT[degrees - 1] ?? 1.96 + 2.6 / degrees;
  return { value, margin: (t * Math.sqrt(variance * pairs.length)) / Math.abs(divisors) };
}

/** Rotates the list each round, so that no subject always comes first or always after the same one. */
export function rotated<T>(list: readonly T[], round: number): T[] {
  const at = list.length === 0 ? 0 : round % list.length;
  return [...list.slice(at), ...list.slice(0, at)];
}
