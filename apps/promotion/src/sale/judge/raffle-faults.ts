import type { Fault, SaleInput } from '../draft/sale-input.schema.js';

export const noSession = 'is a raffle, which cannot be a session of an activity';

/** The rules of a raffle. In it, the draw alone decides who gets a unit. */
export function raffleFaults(sale: Partial<SaleInput>, isSession: boolean): Fault[] {
  const { mode, opensAt, entriesCloseAt, closesAt, collectBy } = sale;
  if (mode === 'race' && entriesCloseAt !== undefined)
    return [{ path: '/entriesCloseAt', message: 'is only for a raffle, which has `mode: "lottery"`' }];
  if (mode !== 'lottery') return [];
  const because = 'because a raffle gives each free unit to the next number';
  const rules: [isBroken: boolean, path: string, message: string][] = [
    [entriesCloseAt === undefined, '/entriesCloseAt', 'is missing: the sale is a raffle'],
    [isNotBefore(opensAt, entriesCloseAt), '/entriesCloseAt', 'must be after opensAt'],
    [isNotBefore(entriesCloseAt, closesAt), '/entriesCloseAt', 'must be before closesAt'],
    [isNotBefore(entriesCloseAt, collectBy), '/collectBy', 'must be after entriesCloseAt'],
    [sale.returns === 'list', '/returns', `must be "line", ${because}`],
    [sale.latePayment === 'reacquire', '/latePayment', `must be "refund", ${because}`],
    [isSession, '/mode', noSession],
  ];
  return rules.flatMap(([isBroken, path, message]) => (isBroken ? [{ path, message }] : []));
}

/** False if a time is missing. */
const isNotBefore = (time = '', other = ''): boolean => Date.parse(time) >= Date.parse(other);
