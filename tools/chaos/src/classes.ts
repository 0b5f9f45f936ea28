import * as rule from '@floodgate/scenario/verdict/check-rules.js';
import type { Evidence, Violation, Rule } from '@floodgate/scenario/verdict/evidence.js';
import { queueRules } from '@floodgate/scenario/verdict/queue-rules.js';
import { raffleRules } from '@floodgate/scenario/verdict/raffle-rules.js';
import { isUncertain, outcomeOf } from '@floodgate/scenario/buyers/history.js';
import * as ranked from './ranked/ranked-rules.js';

/** The classes of faults, named as in tests of databases. `wrong`: any other contradiction between the records. */
const classNames = ['lost', 'unexpected', 'duplicated', 'takenBack', 'passed', 'lostToOutage', 'wrong'] as const;
export type ClassName = (typeof classNames)[number];

export const byClass = (count: (name: ClassName) => number): Record<ClassName, number> =>
  Object.fromEntries(classNames.map((name) => [name, count(name)])) as Record<ClassName, number>;

export interface Classified {
  readonly counts: Readonly<Record<ClassName, number>>;
  /** Number of attempts whose outcome was unknown at first, and which turned out to have reserved units. This is allowed. */
  readonly recovered: number;
  readonly findings: readonly string[];
}

/** The class of each rule's faults. A second reservation or order is always `duplicated`. */
export const classOf: ReadonlyMap<Rule, ClassName> = new Map<Rule, ClassName>([
  [rule.eachKeyHasOneReservation, 'duplicated'],
  [rule.acceptedKeyIsNotRefused, 'takenBack'],
  [rule.eachReservationHasOneKey, 'duplicated'],
  [rule.soldOutOnlyIfTooFewLeft, 'wrong'],
  [rule.eachReservationHasOneOrder, 'lost'],
  [rule.noOrderIsTakenBack, 'takenBack'],
  [rule.orderMatchesRequest, 'wrong'],
  [rule.eachOrderHasABuyer, 'unexpected'],
  [rule.quotasHold, 'wrong'],
  [rule.limitsHold, 'wrong'],
  [rule.paidOrdersAreCaptured, 'wrong'],
  [rule.lastViewMatchesOrder, 'wrong'],
  ...[...queueRules, ...raffleRules].map((one): [Rule, ClassName] => [one, 'wrong']),
]);

const rankedClassOf = new Map<ranked.RankedRule, ClassName>([
  [ranked.nobodyIsPassed, 'passed'],
  [ranked.noOutageCostsAnOrder, 'lostToOutage'],
  [ranked.noEntryIsForgotten, 'lost'],
  [ranked.ranksAreUnique, 'duplicated'],
  [ranked.exportVerifies, 'wrong'],
]);

/** Compares the buyers' answers with the platform's records, by class. @param facts only for a queue or raffle */
export function classify(evidence: Evidence, facts?: ranked.RankedFacts): Classified {
  const found = [...classOf].flatMap(([check, name]) =>
    [...check(evidence)].map((fault) => ({ name: nameOf(fault, name), what: fault.what, count: fault.count })),
  );
  if (facts)
    for (const [check, name] of rankedClassOf)
      for (const what of check(facts, evidence.orders)) found.push({ name, what, count: 1 });
  const sum = (name: ClassName): number =>
    found.filter((one) => one.name === name).reduce((all, { count }) => all + count, 0);
  return {
    counts: byClass(sum),
    recovered: [...evidence.attempts.values()].filter(
      (attempt) => outcomeOf(attempt).word === 'accepted' && attempt.exchanges.some(isUncertain),
    ).length,
    findings: found.map(({ name, what }) => `${name}: ${what}`),
  };
}

const nameOf = (fault: Violation, name: ClassName): ClassName => (fault.kind === 'duplicated' ? 'duplicated' : name);
