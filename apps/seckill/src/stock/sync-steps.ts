import type { Allotment, SyncRow } from '@floodgate/contracts';

// The most rows in one call. They take the script a few milliseconds. Buyers' attempts would have to wait for a longer call.
export const syncRowsMax = 250;

/**
 * Splits a sync into calls of the script, so that no unit is free between two of them: first the rows that hold units, then the
 * allotments, which may be larger or smaller, and then the rows that release units.
 */
export function syncSteps(
  rows: readonly SyncRow[],
  allotments: readonly Allotment[],
): { changes: readonly Allotment[]; some: readonly SyncRow[] }[] {
  const holding = allotments.length > 0 && rows.length > syncRowsMax ? rows.filter(({ holds }) => holds) : [];
  const sorted = holding.length > 0 ? [...holding, ...rows.filter(({ holds }) => !holds)] : rows;
  const steps = Math.max(Math.ceil(rows.length / syncRowsMax), allotments.length > 0 ? 1 : 0);
  const allotmentStep = Math.min(Math.floor(holding.length / syncRowsMax), steps - 1);
  return Array.from({ length: steps }, (_, step) => ({
    changes: step === allotmentStep ? allotments : [],
    some: sorted.slice(step * syncRowsMax, (step + 1) * syncRowsMax),
  }));
}
