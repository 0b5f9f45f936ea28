import type { View } from '@floodgate/contracts';

export type Raffle = View.Schema<'Raffle'>;

/** What the raffle does now, or waits for. */
export function raffleStatus(raffle: Raffle): string {
  const { state, round, drawnAt, entriesCloseAt } = raffle;
  if (state === 'UPCOMING') return 'not open for entries yet';
  if (state === 'OPEN') return `open for entries until ${entriesCloseAt}`;
  if (state === 'CLOSED' && raffle.closedAt && raffle.roundDelaySeconds === 0) return 'drawing now, without a beacon';
  if (state === 'CLOSED')
    return round
      ? `waiting for beacon round ${round.round}, due at ${round.at}`
      : 'entries closed, finalising the list';
  if (drawnAt === null) return 'ended before the draw';
  const drawn = raffle.beacon
    ? `drawn with beacon round ${raffle.beacon.round}`
    : 'drawn without the beacon, so it cannot be proven fair';
  return state === 'OVER' ? `over; ${drawn}` : drawn;
}

/** The course of a raffle, as names and values. */
export const raffleRows = (raffle: Raffle): [string, string][] => [
  ['raffle', raffleStatus(raffle)],
  ['entries', String(raffle.entries)],
  ['list closed', raffle.closedAt ?? '-'],
  ['drawn', raffle.drawnAt ?? '-'],
];
