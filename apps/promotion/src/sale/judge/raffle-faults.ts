import { apiName, isRaffle, namesOf, saleTerms, type Term } from '@floodgate/contracts';
import type { Fault, SaleInput } from '../draft/sale-input.schema.js';

export const noSession = 'is a raffle, which cannot be a session of an activity';

/** The rules of a raffle. In it, the draw alone decides who gets a unit. */
export function raffleFaults(sale: Partial<SaleInput>, isSession: boolean): Fault[] {
  if (!isRaffle(sale)) return sale.mode === undefined ? [] : termFaults(sale, faultInRace);
  const { opensAt, entriesCloseAt, closesAt, collectBy } = sale;
  const rules: [isBroken: boolean, path: string, message: string][] = [
    [isNotBefore(opensAt, entriesCloseAt), '/entriesCloseAt', 'must be after opensAt'],
    [isNotBefore(entriesCloseAt, closesAt), '/entriesCloseAt', 'must be before closesAt'],
    [isNotBefore(entriesCloseAt, collectBy), '/collectBy', 'must be after entriesCloseAt'],
    [isSession, '/mode', noSession],
  ];
  const broken = rules.flatMap(([isBroken, path, message]) => (isBroken ? [{ path, message }] : []));
  return [...termFaults(sale, faultInRaffle), ...broken];
}

type Judge = (rule: Term['raffles'], value: unknown) => string | null;

/** Applies the rules of the table of terms. */
function termFaults(given: Record<string, unknown>, judge: Judge): Fault[] {
  return namesOf(saleTerms).flatMap((term) => {
    const message = judge(saleTerms[term].raffles, given[apiName(term)]);
    return message === null ? [] : [{ path: `/${apiName(term)}`, message }];
  });
}

const faultInRace: Judge = (rule, value) =>
  rule === 'needed' && value !== undefined ? 'is only for a raffle, which has `mode: "lottery"`' : null;

const faultInRaffle: Judge = (rule, value) => {
  if (value === undefined) return rule === 'needed' ? 'is missing: the sale is a raffle' : null;
  return typeof rule === 'object' && 'only' in rule && value !== rule.only
    ? `must be ${JSON.stringify(rule.only)}, because a raffle gives each free unit to the next number`
    : null;
};

/** False if a time is missing. */
const isNotBefore = (time = '', other = ''): boolean => Date.parse(time) >= Date.parse(other);
