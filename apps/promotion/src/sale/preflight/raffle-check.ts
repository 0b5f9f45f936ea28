import {
  because,
  isFirstCome,
  isRaffle,
  roundOfRaffle,
  type DrawTerms,
  type RaffleDoubts,
  type Why,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { Sale } from '../sale.js';
import { unpublished } from '../sale-rows.js';
import type { Facts } from './preflight-facts.js';

/** A raffle that is armed after the closing of its list could get no entry. One that ends before its round could not be drawn. */
export function raffleError(sale: Sale, { draw }: Facts, nowMs: number): Why | null {
  if (!isRaffle(sale) || (sale.state !== 'APPROVED' && !unpublished.includes(sale.state))) return null;
  const entriesCloseAtMs = sale.entriesCloseAtMs!;
  if (nowMs >= entriesCloseAtMs)
    return because('entries-closed-already', { entriesCloseAt: isoTime(entriesCloseAtMs) });
  const drawAtMs = drawTimeOf(termsOf(sale, draw), entriesCloseAtMs);
  return drawAtMs >= sale.closesAtMs
    ? because('draw-after-closing', { drawAt: isoTime(drawAtMs), closesAt: isoTime(sale.closesAtMs) })
    : null;
}

/** The terms that the raffle has, or that it would get now. */
const termsOf = ({ state, drawTerms }: Sale, draw: Facts['draw']): DrawTerms | undefined =>
  unpublished.includes(state) ? draw?.terms : drawTerms;

const drawTimeOf = (terms: DrawTerms | undefined, entriesCloseAtMs: number): number =>
  (terms && roundOfRaffle(terms, entriesCloseAtMs)?.atMs) ?? entriesCloseAtMs;

export function modeNote(sale: Sale): string {
  if (isRaffle(sale)) return `A raffle that takes entries until ${isoTime(sale.entriesCloseAtMs!)}.`;
  return isFirstCome(sale) ? 'A first-come sale, without a queue.' : 'A standard sale.';
}

export function raffleWarning(sale: Sale, { redis, draw }: Facts): Why | null {
  if (!isRaffle(sale)) return null;
  const terms = termsOf(sale, draw);
  const unprovable = whyUnprovable(terms, { redis, draw });
  const endsEarly = sale.closesAtMs - drawTimeOf(terms, sale.entriesCloseAtMs!) <= sale.paymentWindowSeconds * 1_000;
  const collectsLate = sale.collectByMs !== null && sale.collectByMs >= sale.closesAtMs;
  return unprovable || endsEarly || collectsLate
    ? because('raffle-doubtful', { unprovable, endsEarly, collectsLate })
    : null;
}

function whyUnprovable(
  terms: DrawTerms | undefined,
  { redis, draw }: Pick<Facts, 'redis' | 'draw'>,
): RaffleDoubts['unprovable'] {
  if (terms?.delaySeconds === 0) return 'drawn-without-beacon';
  if (redis?.hasBeacon === false) return 'no-beacon';
  return draw?.hasWitness === false ? 'no-witness' : null;
}
