import type { View } from '@floodgate/contracts';

export type Raffle = View.Schema<'Raffle'>;

/** What the raffle does now, or waits for. */
export function raffleStatus(raffle: Raffle): string {
  const { state, round, drawnAt, entriesCloseAt } = raffle;
  if (state === 'UPCOMING') return 'takes entries from the opening';
  if (state === 'OPEN') return `takes entries until ${entriesCloseAt}`;
  if (state === 'CLOSED' && raffle.closedAt && raffle.roundDelaySeconds === 0)
    return 'has no beacon, and draws its numbers now';
  if (state === 'CLOSED')
    return round
      ? `waits for round ${round.round} of the beacon, due at ${round.at}`
      : 'takes no more entries, and waits for the closing of its list';
  if (drawnAt === null) return 'ended before the draw';
  const drawn = raffle.beacon
    ? `drawn with round ${raffle.beacon.round} of the beacon`
    : 'drawn without the beacon, so nobody can prove that the draw was fair';
  return state === 'OVER' ? `over; ${drawn}` : drawn;
}

/** The course of a raffle, as names and values. */
export const raffleRows = (raffle: Raffle): [string, string][] => [
  ['raffle', raffleStatus(raffle)],
  ['entries', String(raffle.entries)],
  ['list closed', raffle.closedAt ?? '-'],
  ['drawn', raffle.drawnAt ?? '-'],
];
