import { isoTime } from '@floodgate/platform';
import type { Sale } from '../sale.js';
import { unpublished } from '../sale.rows.js';
import type { Facts } from './preflight.facts.js';

/** A raffle that is armed after the closing of its list could get no entry. */
export function raffleFault({ state, entriesCloseAtMs }: Sale, nowMs: number): string | null {
  const awaitsArming = state === 'APPROVED' || unpublished.includes(state);
  return awaitsArming && entriesCloseAtMs !== null && nowMs >= entriesCloseAtMs
    ? `Nobody could enter this raffle: its entries closed at ${isoTime(entriesCloseAtMs)}.`
    : null;
}

export const modeNote = ({ entriesCloseAtMs }: Sale): string =>
  entriesCloseAtMs === null ? 'A race.' : `A raffle that takes entries until ${isoTime(entriesCloseAtMs)}.`;

export function raffleWarning(sale: Sale, { redis }: Facts): string | null {
  if (sale.entriesCloseAtMs === null) return null;
  const warnings: string[] = [];
  if (redis?.hasBeacon === false)
    warnings.push(
      'No beacon is configured (BEACON_URLS), so the draw will wait for an operator, and cannot be proven.',
    );
  if (sale.closesAtMs - sale.entriesCloseAtMs <= sale.paymentWindowSeconds * 1_000)
    warnings.push('The sale closes before the first winners must pay, so unpaid units cannot go to the next numbers.');
  return warnings.join(' ') || null;
}
