import type { Purchase } from '../buyers/history.js';
import type { HoardingReport, Report } from '../report/report.js';
import type { Stage } from '../stage.js';
import { isHoarder } from './hoarders.js';

/** The sale with hoarders, and what the comparison of its records has found. */
export interface Hoarded {
  hoarding: HoardingReport;
  findings: readonly string[];
}

/** Counts from what buyers and hoarders have seen. The sale's own verdict compares that with the platform's records. */
export function hoardingOf(
  { sale, verdict, units }: Pick<Report, 'sale' | 'verdict' | 'units'>,
  { attempts, purchases }: Pick<Stage, 'attempts' | 'purchases'>,
  limit: number | null,
): HoardingReport {
  const tries = [...attempts.values()].filter(({ buyer }) => isHoarder(buyer));
  const refused = tries.filter(({ exchanges }) => exchanges.some(({ unpaid }) => unpaid));
  const hoarded = [...purchases.values()].filter(({ buyer }) => isHoarder(buyer));
  const bought = [...purchases.values()].filter((one) => !isHoarder(one.buyer) && lastState(one) === 'PAID');
  const rounds = [...Map.groupBy(hoarded, ({ buyer }) => buyer).values()].map(({ length }) => length);
  return {
    sale,
    verdict,
    limit,
    units: units.quota,
    hoarders: new Set(tries.map(({ buyer }) => buyer)).size,
    stopped: new Set(refused.map(({ buyer }) => buyer)).size,
    reservations: hoarded.length,
    roundsMax: Math.max(0, ...rounds),
    heldAtEnd: unitsOf(hoarded.filter((one) => lastState(one) !== 'RELEASED')),
    soldToBuyers: unitsOf(bought),
  };
}

/** `broken`: what the platform should have prevented. `doubts`: why the sale proves nothing. */
export function evaluateHoarding(hoarding: HoardingReport): { broken: string[]; doubts: string[] } {
  const { sale, limit, units, stopped, roundsMax, heldAtEnd, soldToBuyers } = hoarding;
  const unsold = `buyers got ${soldToBuyers} of ${units} units`;
  const broken = [
    ...(roundsMax > (limit ?? Infinity) ? [`a hoarder made ${roundsMax} reservations, the limit is ${limit}`] : []),
    ...(heldAtEnd > 0 ? [`hoarders still hold ${heldAtEnd} units`] : []),
    ...(soldToBuyers < units && stopped === 0 ? [`no hoarder was stopped, and ${unsold}`] : []),
  ];
  const doubts = [
    ...(soldToBuyers === units && stopped === 0 ? ['no hoarder has reached the limit'] : []),
    // On a slow machine, the rounds may outlast the buyers.
    ...(soldToBuyers < units && stopped > 0 ? [unsold] : []),
  ];
  return {
    broken: broken.map((text) => `hoarding: sale ${sale}, ${text}`),
    doubts: doubts.map((text) => `unknown: sale ${sale}, ${text}`),
  };
}

export const hoardingLine = (one: HoardingReport): string =>
  `${one.hoarders} hoarders made ${one.reservations} reservations and paid none, at most ${one.roundsMax} each (limit ${one.limit ?? 'none'}); ${one.stopped} were refused, and they hold ${one.heldAtEnd} units; honest buyers got ${one.soldToBuyers} of ${one.units} units; ${one.verdict}`;

const lastState = ({ shown }: Purchase): string | undefined => shown.at(-1)?.state;
const unitsOf = (all: readonly Purchase[]): number =>
  all.flatMap(({ items }) => items).reduce((sum, { quantity }) => sum + quantity, 0);
