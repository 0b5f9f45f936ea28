import { number } from '../report/counts.js';
import type { Plan } from './plan.js';

/**
 * The rest is left for the jobs of the platform, and for changes in the machine's speed. On one core, a request also
 * waits for each other process.
 */
const usedShare = (cores: number): number => (cores > 1 ? 2 / 3 : 1 / 3);
/**
 * What follows an attempt of the replay on average, in the CPU time of orders. About half of the attempts end with a payment, which
 * makes three. The reads of their states make one more.
 */
const ordersAfterAttempt = 4;
/** A slower replay would take more than two minutes, and show nothing new. */
const slowerMax = 12;

/**
 * Stretches a plan, so that its busiest second and the payments meanwhile need only a part of the machine. It is never made faster.
 * @returns also a sentence that says so
 */
export function fitToMachine(plan: Plan, ordersPerSecond: number, cores: number): { plan: Plan; sentence: string } {
  const { presses } = plan;
  const seconds = Math.max(1, (presses.at(-1)?.atMs ?? 0) / 1_000);
  const bySecond = Map.groupBy(presses, ({ atMs }) => Math.floor(atMs / 1_000));
  const peak = Math.max(...bySecond.values().map(({ length }) => length));
  const load = peak + (ordersAfterAttempt * presses.length) / seconds;
  const slower = Math.min(slowerMax, Math.max(1, load / (usedShare(cores) * ordersPerSecond)));
  const percent = Math.round((100 * load) / slower / Math.max(1, ordersPerSecond));
  return {
    plan: { ...plan, presses: presses.map((press) => ({ ...press, atMs: Math.round(press.atMs * slower) })) },
    sentence:
      `this machine: ${rounded(ordersPerSecond)} orders per second; playing at up to ${rounded(peak / slower)} attempts per second ` +
      `for ${Math.round(seconds * slower)} s, which is ${percent} % of that with their payments`,
  };
}

const rounded = (value: number): string => number(Number(value.toPrecision(2)));
