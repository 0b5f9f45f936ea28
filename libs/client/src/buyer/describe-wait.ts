import type { BuyerLanguage } from '../texts/buyer-language.js';
import { formatTime } from '../texts/format.js';
import { joined } from '../texts/texts.js';
import type { QueueEntry, Sale } from '../types.js';
import { stateTexts } from './state-texts.js';
import { waitTexts } from './wait-texts.js';
import { hasWaited, winnersWindowOf } from './winners-window.js';

/** How a waiting buyer will hear of a win, how long they will have, and whether they can close the page. */
export function describeWait(entry: QueueEntry, sale: Sale, language: BuyerLanguage): string {
  if (entry.state !== 'WAITING' || entry.skipReason) return '';
  const t = waitTexts(language);
  const { notifiedBy } = entry;
  const waitlistUntil = sale.state === 'ENDED' && entry.waitlistUntil;
  const sentences = [
    waitlistUntil && t.waitlistUntil(formatTime(waitlistUntil, language)),
    notifiedBy ? (notifiedBy === 'email' ? t.byEmail : t.byShop) : t.keepOpen,
    deadlineOf(entry, sale, language),
    notifiedBy && stateTexts(language).mayClose,
  ];
  return joined(language, ...sentences.flatMap((sentence) => sentence || []));
}

function deadlineOf(entry: QueueEntry, sale: Sale, language: BuyerLanguage): string | null {
  const t = waitTexts(language);
  if (sale.collectBy) return t.collectBy(formatTime(sale.collectBy, language));
  if (entry.total.amount === 0) return null;
  const short = inWords(sale.paymentWindowSeconds, language);
  const longSeconds = winnersWindowOf(entry, sale);
  if (longSeconds === null) return t.timeToPay(short);
  const long = inWords(longSeconds, language);
  const usual = hasWaited(entry, sale, Date.parse(sale.asOf)) ? t.timeToPay(long) : t.eitherTimeToPay(long, short);
  return sale.waitlistEndsAt ? joined(language, usual, t.dueBy(formatTime(sale.waitlistEndsAt, language))) : usual;
}

/** Uses the largest unit that gives a whole number, so it never promises too much. */
function inWords(seconds: number, language: BuyerLanguage): string {
  const [size, unit] = seconds % 3_600 === 0 ? [3_600, 'hour'] : seconds % 60 === 0 ? [60, 'minute'] : [1, 'second'];
  return (seconds / size).toLocaleString(language, { style: 'unit', unit, unitDisplay: 'long' });
}
