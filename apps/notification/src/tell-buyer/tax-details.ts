import type { TaxRow } from '@floodgate/contracts';
import type { LetterKind } from './letter-texts.js';
import { taxTexts } from './tax-texts.js';

/** Which figures a letter has. The others are not about money. */
const parts: Partial<Record<LetterKind, readonly ('charged' | 'refunded' | 'kept')[]>> = {
  paid: ['charged'],
  fulfilled: ['charged'],
  'part-refunded': ['refunded', 'kept'],
  closed: ['refunded'],
};

interface Formats {
  money: (minorUnits: number) => string;
  percent: (rate: number) => string;
}

/** A name and a value for each rate that has money. */
export function taxDetails(
  kind: LetterKind,
  rows: readonly TaxRow[],
  language: string,
  { money, percent }: Formats,
): [name: string, value: string][] {
  const texts = taxTexts(language);
  return (parts[kind] ?? []).flatMap((part) =>
    rows.flatMap(({ rate, [part]: { net, tax, gross } }): [string, string][] =>
      rate === null || gross === 0
        ? []
        : [[texts[part](percent(rate)), texts.figures(money(tax), money(net), money(gross))]],
    ),
  );
}
