import type { Raffle, RaffleEntry, SaleView } from '@floodgate/client';
import type { RaffleTexts } from './raffle-texts.js';
import { itemOf, takesEntries, type Stage } from './stage.js';

/** What the raffle means for the buyer now. */
export interface Outcome {
  /** The one sentence of the state. */
  title: string;
  /** What follows from it. */
  sentences: string[];
  /** The buyer's place and number in the draw. */
  ranks?: string[];
  /** The entry cannot win as it is. */
  warns?: boolean;
}

export interface Facts {
  entry: RaffleEntry;
  raffle: Raffle | null;
  stage: Stage;
  view: Pick<SaleView, 'reservations' | 'toPay'>;
  entriesCloseAt: string;
  nowMs: number;
}

type Time = (iso: string) => string;

/** The entry decides, because the raffle may come from a cache. */
export function outcomeOf(facts: Facts, t: RaffleTexts, time: Time): Outcome {
  const { entry, raffle } = facts;
  if (entry.blocked) return { title: t.onHold, sentences: [t.onHoldHint], warns: true };
  const outcome = outcomes[entry.state](facts, t, time);
  if (entry.number === null || !raffle || entry.calledOff) return outcome;
  const { place, itemEntries = 0, itemId } = entry;
  // The place for the item decides. A higher number can win if fewer people have chosen its item.
  const standing = place ? [t.yourPlace(place, itemEntries, itemOf(raffle, itemId)?.units ?? 0)] : [];
  const number = place && itemEntries === raffle.entries ? [] : [t.number(entry.number, raffle.entries)];
  return { ...outcome, ranks: [...standing, ...number] };
}

/** What an entry alone says, for a list. */
export function titleOf({ state, blocked, calledOff }: RaffleEntry, t: RaffleTexts): string {
  if (blocked) return t.onHold;
  if (calledOff) return t.calledOff;
  return { ENTERED: t.entered, WAITING: t.waiting, WON: t.won, LOST: t.lost, OUT: t.out }[state];
}

/** Such a raffle draws as soon as its entries close, and cannot be proven. */
export const hasNoBeacon = (raffle: Raffle | null): boolean => raffle?.roundDelaySeconds === 0;

const outcomes: Record<RaffleEntry['state'], (facts: Facts, t: RaffleTexts, time: Time) => Outcome> = {
  ENTERED: ({ entry, raffle, stage, entriesCloseAt, nowMs }, t, time) => {
    if (takesEntries(stage))
      return itemOf(raffle, entry.itemId)?.units === 0
        ? { title: t.noUnits, sentences: [t.chooseAnother], warns: true }
        : { title: t.entered, sentences: [t.enteredHint(time(entriesCloseAt))] };
    if (hasNoBeacon(raffle)) return { title: t.closed, sentences: [t.drawNow] };
    const at = raffle?.round?.at;
    return { title: t.closed, sentences: [at && Date.parse(at) > nowMs ? t.drawAt(time(at)) : t.drawLate] };
  },
  WAITING: ({ entry, raffle }, t) => {
    const { units = 0, unpaid = 0, paid = 0, lastNumber = null } = itemOf(raffle, entry.itemId) ?? {};
    // Orders are made some hundred at a time, so a winner may see the number first.
    const isDue = (entry.ahead ?? 0) < units - unpaid - paid || (lastNumber ?? 0) >= (entry.number ?? 1);
    if (isDue || lastNumber === null) return { title: t.granting, sentences: [t.grantingHint] };
    return { title: t.waiting, sentences: [unpaid > 0 ? t.unpaid(unpaid) : t.noneUnpaid] };
  },
  WON: ({ entry, view: { reservations, toPay } }, t, time) => {
    if (toPay?.payBy)
      return { title: t.won, sentences: [t.yoursUntil(time(toPay.payBy)), ...(entry.passesOn ? [t.orNext] : [])] };
    if (reservations.length === 0)
      return { title: t.won, sentences: entry.reservationReceipt ? [] : [t.otherSpelling] };
    return { title: reservations.every(({ state }) => state === 'RELEASED') ? t.orderEnded : t.won, sentences: [] };
  },
  LOST: ({ entry }, t) =>
    entry.calledOff || entry.number === null
      ? { title: t.calledOff, sentences: [t.calledOffHint] }
      : { title: t.lost, sentences: [t.lostHint] },
  OUT: ({ entry }, t) => ({ title: t.out, sentences: entry.outReason ? [t.outReasons[entry.outReason]] : [] }),
};
