import { buyerLanguage, formatCount } from '@floodgate/client';
import type { MessageSettingsView } from '@floodgate/contracts';
import type { StoredSale } from '../sale/sale.store.js';
import { oneLine, timeFor } from '../tell-buyer/letter.formats.js';
import { letterTexts, type Letter } from '../tell-buyer/letter.js';
import { raffleTexts } from './raffle-texts.js';

/** What an entrant without an order is told. `number` is null if the raffle has ended before its draw. */
export interface RaffleNews {
  kind: 'not-drawn' | 'raffle-over' | 'raffle-cancelled';
  itemId: string;
  number: number | null;
  entries: number;
  /** The lower numbers that wait for the same item. */
  ahead?: number | null;
}

/** @param link the raffle's page; null: none is configured */
export function raffleLetterOf(
  { kind, itemId, number, entries, ahead = null }: RaffleNews,
  sale: StoredSale,
  reader: MessageSettingsView,
  link: string | null,
): Letter {
  const t = raffleTexts(reader.language);
  const count = (value: number): string => formatCount(value, buyerLanguage([reader.language]));
  const place = [count(number ?? 0), count(entries)] as const;
  const { heading, sentences } = {
    'not-drawn': {
      heading: t.notDrawn,
      sentences: [t.yourNumber(...place), t.stillPossible(timeFor(sale.closesAtMs, reader)), t.howToCheck],
    },
    'raffle-over': { heading: t.over, sentences: [t.notReached(...place), t.thanks, t.howToCheck] },
    'raffle-cancelled': { heading: t.cancelled, sentences: [t.entryEnded, t.thanks] },
  }[kind];
  const title = oneLine(sale.title);
  const details: Letter['details'] = [[letterTexts(reader.language).names.sale, title]];
  if (kind === 'not-drawn' && ahead !== null) details.unshift([t.ahead, count(ahead)]);
  return {
    saleId: sale.saleId,
    picture: { itemId },
    subject: `${heading}: ${title}`,
    heading,
    sentences,
    goods: sale.goods?.filter((item) => item.itemId === itemId).map((item) => oneLine(item.title)) ?? [],
    details,
    button: kind === 'raffle-cancelled' || link === null ? null : { label: t.goToRaffle, link },
  };
}
