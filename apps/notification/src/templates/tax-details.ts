import { countryName, type TaxRow } from '@floodgate/contracts';
import type { MailKind } from './mail-texts.js';
import { taxTexts } from './tax-texts.js';

/** Which figures a mail has. The others are not about money. */
const parts: Partial<Record<MailKind, readonly ('charged' | 'refunded' | 'kept')[]>> = {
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
  kind: MailKind,
  rows: readonly TaxRow[],
  language: string,
  { money, percent }: Formats,
): [name: string, value: string][] {
  const texts = taxTexts(language);
  const rateText = (rate: number, country?: string): string =>
    country ? `${percent(rate)} · ${countryName(country, language)}` : percent(rate);
  return (parts[kind] ?? []).flatMap((part) =>
    rows.flatMap(({ rate, country, [part]: { net, tax, gross } }): [string, string][] =>
      rate === null || gross === 0
        ? []
        : [[texts[part](rateText(rate, country)), texts.figures(money(tax), money(net), money(gross))]],
    ),
  );
}
