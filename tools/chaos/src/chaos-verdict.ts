import type { CrashPoint } from '@floodgate/platform';

import type { Evidence } from '@floodgate/scenario/verdict/evidence.js';
import type { Records } from '@floodgate/scenario/verdict/records.js';
import { doubtsOf } from '@floodgate/scenario/verdict/verdict.js';
import { byClass, classify, type ClassName, type Classified } from './classes.js';
import type { OperationCounts, OperationName } from './operations.js';
import type { RankedFacts } from './ranked/ranked-rules.js';

/** `unknown`: no fault was found, but something expected did not happen or could not be read. */
export type ChaosVerdict = 'valid' | 'invalid' | 'unknown';
export const exitCodes: Readonly<Record<ChaosVerdict, number>> = { valid: 0, invalid: 1, unknown: 2 };

/** One sale of a run: the responses that its buyers got, and the platform's records. */
export interface SaleFacts {
  readonly name: string;
  readonly history: Omit<Evidence, 'orders' | 'audit'>;
  readonly records: Records;
  /** Only for a queue or raffle. */
  readonly ranked?: RankedFacts;
  /** Only if a shop's server has placed the orders. Its books take the place of the buyers' history. */
  readonly bookDifferences?: readonly string[];
}

/** The facts that decide the verdict. */
export interface RunFacts {
  readonly sales: readonly SaleFacts[];
  readonly counts: OperationCounts;
  /** Operations that must succeed at least once in this run. */
  readonly expectedOperations: readonly OperationName[];
  /** The number of kills at each crash point that the run had to reach. */
  readonly hits: ReadonlyMap<CrashPoint, number>;
  /** Faults after which no buyer got a unit. */
  readonly neverSoldAgain: readonly string[];
  /** Faults that could not be caused, and other unknowns. */
  readonly doubts: readonly string[];
  /** Dead letters that the run did not cause, and unreadable messages that did not become one. */
  readonly strangeLetters: number;
  readonly missingLetters: number;
}

export interface ChaosEvaluation {
  readonly verdict: ChaosVerdict;
  readonly classes: Readonly<Record<ClassName, number>>;
  readonly recovered: number;
  /** The reasons against `valid`: faults first, then unknowns. */
  readonly findings: readonly string[];
}

/** Decides the verdict: `invalid` if the records show a fault, `unknown` if something expected is missing. */
export function evaluateChaos(facts: RunFacts): ChaosEvaluation {
  const classified = facts.sales.map((sale) => ({ sale, found: classifySale(sale) }));
  const sum = (name: ClassName): number => classified.reduce((all, { found }) => all + found.counts[name], 0);
  const wrong = [
    ...classified.flatMap(({ sale, found }) => found.findings.map((finding) => `${sale.name}: ${finding}`)),
    ...facts.sales.flatMap(auditFaults),
    ...facts.neverSoldAgain.map((fault) => `no buyer got a unit after ${fault}`),
    ...(facts.strangeLetters > 0 ? [`${facts.strangeLetters} dead letters that the run did not cause`] : []),
    ...(facts.missingLetters > 0 ? [`${facts.missingLetters} poisonous messages that are no dead letters`] : []),
  ];
  const open = [
    ...facts.sales.flatMap((sale) => doubtsOf(sale.history, sale.records).map((doubt) => `${sale.name}: ${doubt}`)),
    ...[...facts.hits].filter(([, hits]) => hits === 0).map(([point]) => `unknown: no process died at ${point}`),
    ...facts.expectedOperations
      .filter((name) => facts.counts[name].ok === 0)
      .map((name) => `unknown: no ${name} was ever done`),
    ...facts.doubts.map((doubt) => `unknown: ${doubt}`),
  ];
  return {
    verdict: wrong.length > 0 ? 'invalid' : open.length > 0 ? 'unknown' : 'valid',
    classes: byClass(sum),
    recovered: classified.reduce((all, { found }) => all + found.recovered, 0),
    findings: [...wrong, ...open],
  };
}

function classifySale({ history, ranked, bookDifferences, records: { orders, audit } }: SaleFacts): Classified {
  if (bookDifferences) {
    const counts = byClass((name) => (name === 'wrong' ? bookDifferences.length : 0));
    return { counts, recovered: 0, findings: bookDifferences.map((difference) => `wrong: ${difference}`) };
  }
  if (orders && audit) return classify({ ...history, orders, audit }, ranked);
  return { counts: byClass(() => 0), recovered: 0, findings: [] };
}

/** Faults that the platform's own audit reports, and differences between Redis and Postgres. */
function auditFaults({ name, records: { audit } }: SaleFacts): string[] {
  if (!audit) return [];
  return [
    ...(audit.verdict === 'broken' ? [`${name}: the audit is broken: ${audit.findings.join('; ')}`] : []),
    ...(audit.settling === 0 && !audit.redisEqualsPostgres ? [`${name}: Redis does not equal Postgres`] : []),
  ];
}
