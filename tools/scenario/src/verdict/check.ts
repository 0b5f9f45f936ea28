import type { View } from '@floodgate/contracts';

import { rules } from './check-rules.js';
import { violationKinds, type Evidence, type Violation, type ViolationKind } from './evidence.js';

/** All violations in the records, at most one per kind and subject. */
export function findViolations(evidence: Evidence): Violation[] {
  const violations = new Map<string, Violation>();
  for (const rule of rules) {
    for (const violation of rule(evidence)) {
      const key = `${violation.kind}|${violation.subject}`;
      const known = violations.get(key);
      if (!known || known.count < violation.count) violations.set(key, violation);
    }
  }
  return [...violations.values()];
}

/**
 * The number of violations by kind: the larger of the client's count and the audit's count, because both may count the same violations.
 */
export function countViolations(
  violations: readonly Violation[],
  audit: View.AuditView | null,
): Record<ViolationKind, number> {
  const sum = (kind: ViolationKind): number =>
    violations.filter((violation) => violation.kind === kind).reduce((all, violation) => all + violation.count, 0);
  return Object.fromEntries(violationKinds.map((kind) => [kind, Math.max(sum(kind), audit?.[kind] ?? 0)])) as Record<
    ViolationKind,
    number
  >;
}
