import { because, fieldError } from '@floodgate/contracts';
import type { InputError } from '../draft/sale-input-schema.js';
import type { Sale } from '../sale.js';

/** The most sessions that have not closed yet: enough for a day with one every quarter of an hour. */
export const sessionsMax = 100;
/** The most items and audience accounts in the sessions that are read or changed together. */
export const sizeMax = 20_000;

export const isUnclosed = ({ closesAtMs }: Sale, nowMs: number): boolean => closesAtMs > nowMs;

/**
 * Whether an activity has room for more sessions. Its unclosed ones count, because they are approved in one transaction. If buyers are
 * limited to one session, past ones count too, because every purchase is checked against their buyers.
 */
export function limitErrors(
  existing: readonly Sale[],
  added: readonly Sale[],
  path: string,
  nowMs: number,
): InputError[] {
  const counted = [
    ...existing.filter((sale) => isUnclosed(sale, nowMs) || sale.activity?.oneSessionPerBuyer),
    ...added,
  ];
  if (counted.length > sessionsMax) return [fieldError(path, because('too-many-sessions', { max: sessionsMax }))];
  const size = counted.reduce((sum, { items, audience }) => sum + items.length + (audience?.accounts.length ?? 0), 0);
  return size > sizeMax ? [fieldError(path, because('activity-too-large', { size, max: sizeMax }))] : [];
}
