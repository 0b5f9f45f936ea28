import type { BotKind } from '../bots/bot-requests.js';
import type { BotCounts } from '../bots/bot-sender.js';
import { evaluateHoarding, type Hoarded } from '../hoarding/hoarding-report.js';
import { violationKinds } from '../verdict/evidence.js';
import { add } from './counts.js';
import type { Report, SiegeReport } from './report.js';
import type { SiegeRules } from '../plan/scenario-file.js';

/** One sale of a siege (a series of sales, in turn without and with bots), with its measurements. */
export interface Held {
  report: Report;
  /** Null if the sale had no bots. */
  bots: (BotCounts & { hoarded: number }) | null;
  /** Requests of the buyers, and the milliseconds in which they were sent. */
  requests: number;
  ms: number;
  /** Units bought by the hoarders who share a /64. `perIp` is their limit. */
  ofNetwork: number;
  perIp: number | null;
}

/** Combines the reports of all sales: sums, the worst verdict, and the results of the bots. The sale with hoarders is in no sum. */
export function joinSales(
  name: string,
  { held, hoarded }: { held: readonly Held[]; hoarded: Hoarded | undefined },
  rules: SiegeRules,
  startedAtMs: number,
): Report {
  const [first] = held;
  if (!first) throw new Error('stopped');
  const reports = held.map((one) => one.report);
  const siege = { ...siegeOf(held, rules), ...(hoarded && { hoarding: hoarded.hoarding }) };
  const { verdict, findings } = verdictOf(held, hoarded, siege, rules);
  const payments = reports.map((one) => one.details.payments);
  const sum = (of: (report: Report) => number): number => reports.reduce((all, one) => all + of(one), 0);
  return {
    ...first.report,
    verdict,
    scenario: name,
    sale: reports.map((one) => one.sale).join(' '),
    attempts: sum((one) => one.attempts),
    accepted: sum((one) => one.accepted),
    refused: add(reports.map((one) => one.refused)),
    unknown: add(reports.map((one) => one.unknown)),
    orders: add(reports.map((one) => one.orders)),
    units: add(reports.map((one) => one.units)),
    ...Object.fromEntries(violationKinds.map((kind) => [kind, sum((one) => one[kind])])),
    latencyMs: { p50: median(salesWithBots(siege).map((one) => one.p50)), p99: siege.p99.besieged },
    seconds: Math.round((Date.now() - startedAtMs) / 100) / 10,
    details: {
      keys: sum((one) => one.details.keys),
      answers: add(reports.map((one) => one.details.answers)),
      released: addReleased(reports),
      held: sum((one) => one.details.held),
      burned: sum((one) => one.details.burned),
      missing: sum((one) => one.details.missing),
      redisEqualsPostgres: allEqual(reports.map((one) => one.details.redisEqualsPostgres)),
      payments: payments.every((one) => one !== null) ? add(payments) : null,
      peakPerSecond: {
        due: Math.max(...reports.map((one) => one.details.peakPerSecond.due)),
        sent: Math.max(...reports.map((one) => one.details.peakPerSecond.sent)),
      },
      siege,
      findings,
    },
  };
}

/** The worst verdict of all sales and of what bots and hoarders have achieved, with its reasons. */
function verdictOf(
  held: readonly Held[],
  hoarded: Hoarded | undefined,
  siege: SiegeReport,
  rules: SiegeRules,
): { verdict: Report['verdict']; findings: string[] } {
  const ofHoarders = hoarded ? evaluateHoarding(hoarded.hoarding) : { broken: [], doubts: [] };
  const broken = [...held.flatMap(gainsOfBots), ...slowdown(siege), ...ofHoarders.broken];
  const doubts = [
    ...weaknesses(siege),
    ...ofHoarders.doubts,
    ...(held.length < 2 * rules.rounds ? ['unknown: not every sale was held'] : []),
  ];
  const sales = [
    ...held.map(({ report }) => ({ ...report, findings: report.details.findings })),
    ...(hoarded ? [{ ...hoarded.hoarding, findings: hoarded.findings }] : []),
  ];
  const has = (verdict: Report['verdict']): boolean => sales.some((one) => one.verdict === verdict);
  const ofSales = sales.flatMap(({ sale, findings }) => findings.map((finding) => `sale ${sale}: ${finding}`));
  return {
    verdict: broken.length > 0 || has('broken') ? 'broken' : doubts.length > 0 || has('unknown') ? 'unknown' : 'clean',
    findings: [...broken, ...doubts, ...ofSales].slice(0, 200),
  };
}

/** False if one differs, null if one is unknown. */
function allEqual(results: readonly (boolean | null)[]): boolean | null {
  if (results.includes(false)) return false;
  return results.includes(null) ? null : true;
}

function siegeOf(held: readonly Held[], rules: SiegeRules): SiegeReport {
  const sales = held.map(({ report, bots, requests, ofNetwork }) => ({
    sale: report.sale,
    besieged: bots !== null,
    verdict: report.verdict,
    ...report.latencyMs,
    buyersRequests: requests,
    botsRequests: bots?.sent ?? 0,
    times: round((bots?.sent ?? 0) / Math.max(1, requests)),
    hoarded: bots?.hoarded ?? 0,
    ofNetwork,
  }));
  const p99Of = (besieged: boolean): number =>
    median(sales.filter((one) => one.besieged === besieged).map((one) => one.p99));
  const quiet = p99Of(false);
  const besieged = p99Of(true);
  const responses: SiegeReport['answers'] = {};
  for (const { bots } of held)
    for (const [kind, counts] of Object.entries(bots?.answers ?? {}))
      responses[kind as BotKind] = add([responses[kind as BotKind] ?? {}, counts]);
  return {
    sales,
    answers: responses,
    p99: { quiet, besieged, times: round(besieged / Math.max(0.1, quiet)), timesMax: rules.p99TimesMax },
    timesTraffic: {
      wanted: rules.timesTraffic,
      least: Math.min(...sales.filter((one) => one.besieged).map((one) => one.times)),
    },
  };
}

/** Lists successes of bots that the platform should have prevented. The limits per account are checked with the records of each sale. */
function gainsOfBots({ report, bots, ofNetwork, perIp }: Held): string[] {
  const gains = bots?.gains ?? [];
  return [
    ...gains.slice(0, 5).map((gain) => `bots: sale ${report.sale}, ${gain}`),
    ...(gains.length > 5 ? [`bots: sale ${report.sale}, and ${gains.length - 5} more`] : []),
    ...(perIp !== null && ofNetwork > perIp
      ? [`bots: sale ${report.sale}, one /64 has ${ofNetwork} units, the limit is ${perIp}`]
      : []),
  ];
}

const slowdown = ({ p99 }: SiegeReport): string[] =>
  p99.times > p99.timesMax
    ? [
        `slow: the buyers' p99 is ${p99.besieged} ms under siege and ${p99.quiet} ms without, ${p99.times} times as long; ${p99.timesMax} are allowed`,
      ]
    : [];

/** Reasons why the siege was too weak to prove anything. */
const weaknesses = ({ timesTraffic: { wanted, least }, sales }: SiegeReport): string[] => [
  ...(least < wanted
    ? [`unknown: this machine sent only ${least} times the buyers' traffic; ${wanted} times were wanted`]
    : []),
  ...(sales.some((one) => one.besieged && one.hoarded === 0)
    ? ['unknown: no hoarder won anything, so nothing was tried against the limits']
    : []),
];

const salesWithBots = ({ sales }: SiegeReport): SiegeReport['sales'] => sales.filter((one) => one.besieged);
const round = (value: number): number => Math.round(value * 10) / 10;

/** The median; 0 for an empty list. */
function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted.length >> 1;
  return round(sorted.length % 2 === 1 ? sorted[middle]! : ((sorted[middle - 1] ?? 0) + (sorted[middle] ?? 0)) / 2);
}

function addReleased(reports: readonly Report[]): Report['details']['released'] {
  const sums: Report['details']['released'] = {};
  for (const [reason, counts] of reports.flatMap((one) => Object.entries(one.details.released)))
    sums[reason] = add([sums[reason] ?? { reservations: 0, units: 0 }, counts]);
  return sums;
}
