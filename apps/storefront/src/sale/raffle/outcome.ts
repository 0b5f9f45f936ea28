import type { Raffle, RaffleEntry, SaleView } from '@floodgate/client';
import type { RaffleTexts } from './raffle-texts.js';
import { itemOf, takesEntries, type Stage } from './stage.js';

/** What the raffle means for the buyer now. */
export interface Outcome {
  title: string;
  sentences: string[];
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
  const { title, sentences } = outcomes[entry.state](facts, t, time);
  const number = entry.number !== null && raffle ? [t.number(entry.number, raffle.entries)] : [];
  // The number is the news only for a buyer who waits or has lost.
  const isLast = entry.state === 'WON' || entry.state === 'OUT';
  return { title, sentences: isLast ? [...sentences, ...number] : [...number, ...sentences] };
}

const outcomes: Record<RaffleEntry['state'], (facts: Facts, t: RaffleTexts, time: Time) => Outcome> = {
  ENTERED: ({ raffle, stage, entriesCloseAt, nowMs }, t, time) => {
    if (takesEntries(stage)) return { title: t.entered, sentences: [t.enteredHint(time(entriesCloseAt))] };
    const at = raffle?.round?.at;
    return { title: t.closed, sentences: [at && Date.parse(at) > nowMs ? t.drawAt(time(at)) : t.drawLate] };
  },
  WAITING: ({ entry, raffle }, t) => {
    const { units = 0, unpaid = 0, paid = 0, lastNumber = null } = itemOf(raffle, entry.itemId) ?? {};
    // Orders are made some hundred at a time, so a winner may see the number first.
    const isDue = (entry.ahead ?? 0) < units - unpaid - paid || (lastNumber ?? 0) >= (entry.number ?? 1);
    if (isDue || lastNumber === null) return { title: t.granting, sentences: [t.grantingHint] };
    return { title: t.waiting, sentences: [t.lastNumber(lastNumber), unpaid > 0 ? t.unpaid(unpaid) : t.noneUnpaid] };
  },
  WON: ({ entry, view: { reservations, toPay } }, t, time) => {
    if (toPay?.payBy) return { title: t.won, sentences: [t.yoursUntil(time(toPay.payBy))] };
    if (reservations.length === 0)
      return { title: t.won, sentences: entry.reservationReceipt ? [] : [t.otherSpelling] };
    return { title: reservations.every(({ state }) => state === 'RELEASED') ? t.orderEnded : t.won, sentences: [] };
  },
  LOST: ({ entry }, t) => ({ title: entry.number === null ? t.noDraw : t.lost, sentences: [t.lostHint] }),
  OUT: ({ entry }, t) => ({ title: t.out, sentences: entry.outReason ? [t.outReasons[entry.outReason]] : [] }),
};
