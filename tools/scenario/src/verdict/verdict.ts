import { countViolations, findViolations } from './check.js';
import type { Evidence, Violation, ViolationKind } from './evidence.js';
import { outcomeOf } from '../buyers/history.js';
import { drawIn } from './queue-rules.js';
import type { Records } from './records.js';

export type Verdict = 'clean' | 'broken' | 'unknown';
export interface Evaluation {
  verdict: Verdict;
  counts: Record<ViolationKind, number>;
  /** All reasons against `clean`. */
  findings: string[];
}

/** Compares all records. `clean` needs all of them without a violation; missing records and open orders make it `unknown`. */
export function evaluate(history: Omit<Evidence, 'orders' | 'audit'>, { orders, audit }: Records): Evaluation {
  const violations: Violation[] = orders && audit ? findViolations({ ...history, orders, audit }) : [];
  const counts = countViolations(violations, audit);
  const findings = [
    ...violations.map((one) => `${one.kind}: ${one.what}`),
    ...(audit?.findings ?? []).map((line) => `audit: ${line}`),
  ];
  const redisDiffers = audit?.settling === 0 && !audit.redisEqualsPostgres;
  if (redisDiffers) findings.push('audit: Redis does not equal Postgres');
  const doubts = doubtsOf(history, { orders, audit });
  const broken = Object.values(counts).some((count) => count > 0) || audit?.verdict === 'broken' || redisDiffers;
  const verdict = broken ? 'broken' : doubts.length > 0 ? 'unknown' : 'clean';
  return { verdict, counts, findings: [...findings, ...doubts] };
}

/** Reasons why the verdict cannot be `clean` or `broken`. */
export function doubtsOf(
  { attempts, line }: Pick<Evidence, 'attempts' | 'line'>,
  { orders, audit }: Records,
): string[] {
  const unresolved = [...attempts.values()].filter((attempt) => outcomeOf(attempt).word === 'unknown').length;
  const open = orders?.filter((order) => order.state === 'QUEUED' || order.state === 'ORDERED').length ?? 0;
  return [
    ...(unresolved > 0 ? [`unknown: ${unresolved} keys never got a final response`] : []),
    ...(open > 0 ? [`unknown: ${open} orders had not ended`] : []),
    ...(line && !drawIn(line) ? ['unknown: the queue draw was not observed'] : []),
    ...(orders === null ? ['unknown: the orders could not be read'] : []),
    ...(audit === null ? ['unknown: the audit could not be read'] : []),
    ...(audit && audit.settling > 0 ? [`unknown: ${audit.settling} messages were still under way`] : []),
    ...(audit?.verdict === 'unknown' && audit.settling === 0 ? ['unknown: the audit could not tell'] : []),
  ];
}
