import { isRaffle, roundOfRaffle, type DrawTerms } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { Sale } from '../sale.js';
import { unpublished } from '../sale.rows.js';
import type { Facts } from './preflight.facts.js';

/** A raffle that is armed after the closing of its list could get no entry. One that ends before its round could not be drawn. */
export function raffleFault(sale: Sale, { draw }: Facts, nowMs: number): string | null {
  if (!isRaffle(sale) || (sale.state !== 'APPROVED' && !unpublished.includes(sale.state))) return null;
  const entriesCloseAtMs = sale.entriesCloseAtMs!;
  if (nowMs >= entriesCloseAtMs)
    return `Nobody could enter this raffle: its entries closed at ${isoTime(entriesCloseAtMs)}.`;
  const drawAtMs = drawTimeOf(termsOf(sale, draw), entriesCloseAtMs);
  return drawAtMs >= sale.closesAtMs
    ? `Nobody could win this raffle: it is drawn at ${isoTime(drawAtMs)}, and the sale closes at ${isoTime(sale.closesAtMs)}.`
    : null;
}

/** The terms that the raffle has, or that it would get now. */
const termsOf = ({ state, drawTerms }: Sale, draw: Facts['draw']): DrawTerms | undefined =>
  unpublished.includes(state) ? draw?.terms : drawTerms;

const drawTimeOf = (terms: DrawTerms | undefined, entriesCloseAtMs: number): number =>
  (terms && roundOfRaffle(terms, entriesCloseAtMs)?.atMs) ?? entriesCloseAtMs;

export const modeNote = (sale: Sale): string =>
  isRaffle(sale) ? `A raffle that takes entries until ${isoTime(sale.entriesCloseAtMs!)}.` : 'A race.';

export function raffleWarning(sale: Sale, { redis, draw }: Facts): string | null {
  if (!isRaffle(sale)) return null;
  const terms = termsOf(sale, draw);
  const warnings: string[] = [];
  if (terms?.delaySeconds === 0)
    warnings.push('The raffle has no beacon (BEACON_URLS), so it is drawn at the closing, and cannot be proven.');
  else if (redis?.hasBeacon === false)
    warnings.push(
      'No beacon is configured (BEACON_URLS), so the draw will wait for an operator, and cannot be proven.',
    );
  else if (draw?.hasWitness === false)
    warnings.push('No witness is configured (WITNESS_URLS), so the draw cannot be proven.');
  if (sale.closesAtMs - drawTimeOf(terms, sale.entriesCloseAtMs!) <= sale.paymentWindowSeconds * 1_000)
    warnings.push('The sale closes before the first winners must pay, so unpaid units cannot go to the next numbers.');
  return warnings.join(' ') || null;
}
