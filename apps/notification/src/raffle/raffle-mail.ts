import { buyerLanguage, formatCount } from '@floodgate/client';
import type { MessageSettingsView, RaffleEntryView } from '@floodgate/contracts';
import type { StoredSale } from '../sale/sale.store.js';
import { oneLine, subjectFor, timeFor } from '../templates/mail-formats.js';
import { mailTexts, type MailContent } from '../templates/mail-content.js';
import { raffleTexts, type RaffleMailKind } from '../templates/raffle-texts.js';

type OfEntry = Partial<Pick<RaffleEntryView, 'ahead' | 'place' | 'itemEntries' | 'pseudonym' | 'round'>>;

/** What an entrant without an order is told. `number` is null before the draw. */
export interface RaffleUpdate extends OfEntry {
  kind: RaffleMailKind;
  itemId: string;
  number: number | null;
  entries: number;
}

type Words = Pick<MailContent, 'heading' | 'sentences' | 'details'>;

/** @param link the raffle's page; null: none is configured */
export function raffleMailOf(
  update: RaffleUpdate,
  sale: StoredSale,
  reader: MessageSettingsView,
  link: string | null,
): MailContent {
  const { kind, itemId } = update;
  const { heading, sentences, details } = (kind === 'raffle-entered' ? confirmationOf : resultOf)(update, sale, reader);
  const title = oneLine(sale.title);
  const label = raffleTexts(reader.language).goToRaffle;
  return {
    saleId: sale.saleId,
    picture: { itemId },
    subject: subjectFor(heading, title, reader),
    heading,
    sentences,
    goods: sale.goods?.filter((item) => item.itemId === itemId).map((item) => oneLine(item.title)) ?? [],
    details: [...details, [mailTexts(reader.language).names.sale, title]],
    button: kind === 'raffle-cancelled' || link === null ? null : { label, link },
  };
}

/** It is the entrant's evidence from before the draw. A raffle of an earlier release names its round only at the closing. */
function confirmationOf({ pseudonym, round }: RaffleUpdate, sale: StoredSale, reader: MessageSettingsView): Words {
  const t = raffleTexts(reader.language);
  const sentences = [
    sale.isPickup ? t.collectIfWon : t.resultFollows,
    t.changeUntil(timeFor(sale.entriesCloseAtMs ?? sale.closesAtMs, reader)),
  ];
  if (round) sentences.push(t.drawnBy(String(round.round), timeFor(Date.parse(round.at), reader)));
  if (round === null) sentences.push(t.drawnAtClosing);
  sentences.push(t.keepMail);
  // In groups, so that it fits on a phone.
  const details: Words['details'] = pseudonym ? [[t.pseudonym, pseudonym.replaceAll(/.{8}(?=.)/g, '$& ')]] : [];
  return { heading: t.entered, sentences, details };
}

/** The place for the chosen item decides. The number ranks the entries of all items together, so it only stands in the details. */
function resultOf(update: RaffleUpdate, sale: StoredSale, reader: MessageSettingsView): Words {
  const { kind, number, entries, place, itemEntries, ahead = null } = update;
  const t = raffleTexts(reader.language);
  if (kind === 'raffle-cancelled') return { heading: t.cancelled, sentences: [t.entryEnded, t.thanks], details: [] };
  const count = (value: number): string => formatCount(value, buyerLanguage([reader.language]));
  const standing = place && itemEntries ? [t.yourPlace(count(place), count(itemEntries))] : [];
  const details: Words['details'] = [[t.number, t.numberOf(count(number ?? 0), count(entries))]];
  if (kind === 'raffle-over')
    return { heading: t.over, sentences: [t.notReached, ...standing, t.thanks, t.howToCheck], details };
  if (ahead !== null) details.unshift([t.ahead, count(ahead)]);
  const chance = t.stillPossible(timeFor(sale.closesAtMs, reader));
  return { heading: t.notDrawn, sentences: [chance, ...standing, t.howToCheck], details };
}
