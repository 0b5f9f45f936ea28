import type { SaleLine } from '../types.js';

/**
 * Where the buyer is in the waiting line.
 * - `joining`: gets a number a little later, because many others ask for one.
 * - `draw`: takes part in the draw of places.
 * - `drawn`: has a place, before the opening.
 * - `waiting`, `paused`: waits for the turn while the line moves, or while it is paused.
 * - `called`: can reserve now.
 * - `late`: did not reserve in time; the next attempt gets a new place.
 * - `sold-out`: waits for units that others do not pay for, or that the sale releases later.
 * - `over`: nothing can be bought any more.
 */
export type PlaceState = 'joining' | 'draw' | 'drawn' | 'waiting' | 'paused' | 'called' | 'late' | 'sold-out' | 'over';

export type Odds = 'likely' | 'possible' | 'unlikely';

/** The buyer's place in the waiting line of a sale. */
export interface Place {
  readonly state: PlaceState;
  /** Null before the draw, and while the buyer has none. */
  readonly number: number | null;
  /** How many numbers are called before this buyer's. */
  readonly ahead: number;
  /** For a queue entry: the people ahead for each of its items. `ahead` is the largest of these. */
  readonly items?: readonly { itemId: string; ahead: number }[];
  /** Whether those counts are estimates. */
  readonly isEstimate?: boolean;
  /** Accounts that joined before the draw. */
  readonly joined: number;
  readonly unitsLeft: number;
  /** Units of unpaid orders, which may return. */
  readonly unitsUnpaid: number;
  /** When the sale releases more units. Null if all have come. */
  readonly nextUnitsAt: string | null;
  /** The time until the turn. Null for a queue entry, in the first 15 s after the opening, and while the line does not move. */
  readonly waitMs: number | null;
  /** Whether units will be left at the turn. Null if that cannot be estimated. */
  readonly odds: Odds | null;
}

/** Whether the sale is open, and the buyer's number is not called yet. */
const waits = (place: Place | null): boolean =>
  ['joining', 'waiting', 'paused', 'sold-out'].includes(place?.state ?? '');

/** Whether the buyer's turn is still to come. Just after the opening, the place can still be that of the draw. */
export const isAhead = (place: Place | null): boolean =>
  waits(place) || place?.state === 'draw' || place?.state === 'drawn';

/**
 * @param number null before the draw
 * @param before the state that the page shows. After a sale has sold out, single units return and are gone within moments. The page shows
 * that the line moves again only if enough units are left for everybody ahead
 * @deprecated Use `place` in the view of `openSale`.
 */
export function placeOf(line: SaleLine, number: number | null, before?: PlaceState): Place {
  const { joined, unitsLeft, unitsUnpaid, counter, perSecond, unitsPerNumber } = line;
  const now = stateOf(line, number);
  const isStillSoldOut =
    before === 'sold-out' && now === 'waiting' && ((number ?? 0) - counter) * unitsPerNumber > unitsLeft;
  const state = isStillSoldOut ? 'sold-out' : now;
  const ahead = number === null ? 0 : Math.max(0, number - counter - 1);
  const isMoving = state === 'waiting' && perSecond !== null && perSecond > 0;
  const untilTurn = (number ?? 0) - counter;
  return {
    state,
    number,
    ahead,
    joined,
    unitsLeft,
    unitsUnpaid,
    nextUnitsAt: line.nextUnitsAt ?? null,
    waitMs: isMoving ? (untilTurn / perSecond) * 1_000 : null,
    odds: isMoving
      ? oddsOf((untilTurn * unitsPerNumber) / unitsLeft)
      : state === 'sold-out' && !line.nextUnitsAt
        ? returnOdds(untilTurn * unitsPerNumber, unitsLeft + unitsUnpaid)
        : null,
  };
}

/** The place of a buyer who has no number yet: behind the last one. Null if nobody waits, because then a buyer needs none. */
export function placeOfNewcomer(line: SaleLine): Place | null {
  const isCalling = ['calling', 'paused', 'sold-out'].includes(line.state) && line.last > line.counter;
  return isCalling ? { ...placeOf(line, line.last + 1), state: 'joining', number: null } : null;
}

function stateOf({ state, counter, validFrom }: SaleLine, number: number | null): PlaceState {
  if (state === 'over') return 'over';
  if (number === null) return 'draw';
  if (number < validFrom) return 'late';
  if (state === 'joining' || state === 'drawn') return 'drawn';
  if (state === 'sold-out') return 'sold-out';
  if (number <= counter) return 'called';
  return state === 'paused' ? 'paused' : 'waiting';
}

/** @param share how much of the stock the buyers ahead will take */
export const oddsOf = (share: number): Odds => (share < 0.7 ? 'likely' : share < 1.3 ? 'possible' : 'unlikely');

/** Most buyers pay, so getting a returned unit is never `likely`. */
const returnOdds = (wantedBefore: number, unitsUnpaid: number): Odds =>
  wantedBefore <= unitsUnpaid / 2 ? 'possible' : 'unlikely';
