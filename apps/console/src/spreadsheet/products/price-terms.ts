import { filledColumns, type FilledColumn } from '../columns/header.js';
import { reviewOf, sheetOf, type FieldRow, type OpenedFile } from '../columns/opened-file.js';
import { notesOf } from '../columns/sheets.js';
import type { Cell } from '../sheet.js';
import { readTaxRate } from '../tax-rate.js';
import { currenciesIn } from './currency.js';
import type { ErrorKind } from './error-kind.js';
import { readNumber, type DecimalMark } from './number-text.js';
import { hasCurrencies, hasDiscounts } from './other-product-columns.js';
import { productLayout, type Field } from './product-columns.js';
import { textOf } from './product-rows.js';
import { decimalsOf, type Rules } from './read-numbers.js';

export type PriceField = 'price' | 'listPrice';

/** Something outside of the cells that may change the prices. The reply `yes` applies it. */
export interface PriceDoubt {
  about: 'cents' | 'net' | 'discount' | 'ended' | 'upcoming';
  /** Names the reply. After another column is chosen for the price, the question is a new one. */
  key: string;
  /** The heading or note that says it. Empty if there is none. */
  source: string;
  /** Absent: the merchant must answer. */
  usual?: 'yes' | 'no';
  /** Of a discount. */
  column?: number;
}

/** What a file says about its prices, outside of their cells. */
export interface PriceTerms {
  doubts: readonly PriceDoubt[];
  heads: Readonly<Record<PriceField, string>>;
  currencyColumn: FilledColumn | undefined;
  /** Titles and notes that speak of prices. */
  notes: readonly string[];
}

const cents = /(?<![a-z])(?:(?:euro)?cents?|ct|pence|rappen|fen|minor)(?![a-z])|[(（:：_\s/]分(?!\p{L})/iu;
const net =
  /(?<![a-z])(?:net(?:to)?(?![a-z])(?!.(?:weight|\d))|nettopreis|ex(?:[ck]l\w*)?\.?.(?:vat|tax|gst|mwst|ust)|zzgl\.?.{1,12}(?:mwst|ust)|(?:without|before|plus|ohne|\+).?(?:vat|tax|mwst|ust))|不含税|未税|税前/i;
const gross = /gross|brutto|in[ck]l|(?<!不)含税/i;
const aboutPrices = /price|preis|amount|beträge|currency|währung|vat|mwst|价|金额|单位|币种/i;

export function priceTermsOf(file: OpenedFile<Field>): PriceTerms {
  const sheet = sheetOf(file);
  const { at, columns } = file.header;
  const headOf = (field: Field): string => textOf(sheet.rows[at]?.cells[columns[field] ?? -1]);
  const heads = { price: headOf('price'), listPrice: headOf('listPrice') };
  const others = filledColumns(sheet, at).filter((column) => !Object.values(columns).includes(column.at));
  // A cover sheet can have the terms of the whole price list.
  const covers = reviewOf(productLayout, file).otherSheets.flatMap((other) => notesOf(other, other.rows.length));
  const notes = [...notesOf(sheet, at), ...covers].filter((note) => aboutPrices.test(note));
  const doubts: PriceDoubt[] = [];
  const doubt = (about: PriceDoubt['about'], source: string | undefined, more: Partial<PriceDoubt> = {}): void => {
    if (source !== undefined) doubts.push({ about, source, key: `${about} ${columns.price} ${source}`, ...more });
  };
  const noteWith = (words: RegExp): string | undefined => notes.find((note) => words.test(note));
  if (cents.test(heads.price)) doubt('cents', heads.price, { usual: 'yes' });
  else doubt('cents', noteWith(cents));
  if (net.test(heads.price)) doubt('net', heads.price);
  else if (sheet.known?.mayBeNet) {
    // Shops that enter net prices need more decimals to arrive at round prices with VAT.
    const isLikely = sheet.rows.some(({ cells }) => /[.,]\d{2,}[1-9]$/.test(String(cells[columns.price ?? -1])));
    doubt('net', '', isLikely ? {} : { usual: 'no' });
  } else if (!gross.test(heads.price)) doubt('net', noteWith(net));
  for (const { head, at: column } of others.filter(hasDiscounts)) doubt('discount', head, { column });
  if (sheet.rows.some(({ offer }) => offer === 'ended')) doubt('ended', '', { usual: 'yes' });
  if (sheet.rows.some(({ offer }) => offer === 'upcoming')) doubt('upcoming', '');
  return { doubts, heads, notes, currencyColumn: others.find(hasCurrencies) };
}

export const replyTo = ({ replies }: OpenedFile<Field>, { key, usual }: PriceDoubt): string | undefined =>
  replies?.[key] ?? usual;

/** A price as buyers pay it. */
interface FinalPrice {
  cell: Cell;
  unclear?: ErrorKind;
}

/** Applies the terms of a file to its prices, so that the table shows what buyers pay. */
export class Pricing {
  private readonly applied: readonly PriceDoubt[];

  constructor(
    private readonly file: OpenedFile<Field>,
    private readonly terms: PriceTerms,
    private readonly rules: Rules,
    private readonly markOf: () => DecimalMark | null,
  ) {
    this.applied = terms.doubts.filter((doubt) => replyTo(file, doubt) === 'yes');
  }

  /** Whether the shop's regular price replaces its sale price. */
  isRegular({ offer }: FieldRow<Field>): boolean {
    return this.applied.some(({ about }) => about === offer);
  }

  /** The currencies that the cell, its format, its row or its heading names. Undefined if none does. */
  currenciesOf(row: FieldRow<Field>, field: PriceField): readonly string[] | undefined {
    const inRow = textOf(row.cells[this.terms.currencyColumn?.at ?? -1]);
    const format = row.units?.[this.file.header.columns[field] ?? -1] ?? '';
    // The merchant has answered for the heading of the price.
    const head = field === 'listPrice' ? this.terms.heads.listPrice : '';
    const named = [row.values[field] ?? '', format, head]
      .filter((text) => text !== '')
      .map(currenciesIn)
      .filter(({ length }) => length > 0);
    if (inRow !== '') named.push(currenciesNamedBy(inRow));
    return named.find((one) => !one.includes(this.rules.currency ?? '')) ?? named[0];
  }

  priceOf(row: FieldRow<Field>, field: PriceField): FinalPrice {
    const cell = row.values[field] ?? '';
    const factor = this.factorOf(row, field);
    if (factor === 1 || !/\p{N}/u.test(String(cell))) return { cell };
    if (typeof factor === 'string') return { cell, unclear: factor };
    const decimals = decimalsOf(this.rules.currency);
    const isWhole = this.isInCents(field) && /^\d{1,3}(?:[.,]\d{3})+$/.test(String(cell));
    // Net prices have further decimals, which count before VAT is added.
    const precision = isWhole ? 0 : 6;
    const read = readNumber(cell, precision, this.markOf());
    if (typeof read === 'string') return { cell, unclear: 'no-number' };
    // `12.90` among cents is probably in euros.
    if (this.isInCents(field) && read.value % 10 ** precision !== 0) return { cell, unclear: 'too-precise' };
    const minor = Number((read.value * factor * 10 ** (decimals - precision)).toPrecision(12));
    return { cell: Math.round(minor) / 10 ** decimals };
  }

  private isInCents(field: PriceField): boolean {
    const { heads } = this.terms;
    const doubt = this.applied.find(({ about }) => about === 'cents');
    if (field === 'price') return doubt !== undefined;
    return cents.test(heads.listPrice) || (doubt !== undefined && doubt.source !== heads.price);
  }

  private factorOf(row: FieldRow<Field>, field: PriceField): number | ErrorKind {
    let factor = this.isInCents(field) ? 10 ** -decimalsOf(this.rules.currency) : 1;
    for (const { about, column = -1, source } of this.applied) {
      if (about === 'discount' && field === 'price') {
        const rest = restAfter(textOf(row.cells[column]));
        if (rest === null) return 'no-number';
        factor *= rest;
      }
      // A recommended price includes VAT, unless its own heading or the shop's setting says otherwise.
      if (about === 'net' && (field === 'price' || source === '' || net.test(this.terms.heads.listPrice))) {
        const rate = readTaxRate(row.values.taxRate) ?? readTaxRate(this.rules.taxRate);
        if (typeof rate !== 'number') return 'net';
        factor *= 1 + rate / 100;
      }
    }
    return factor;
  }
}

/** A name that the reader does not know stands for itself, so that it is never taken for the sale's currency. */
function currenciesNamedBy(text: string): readonly string[] {
  const known = currenciesIn(text.length === 3 ? text.toUpperCase() : text);
  return known.length > 0 ? known : [text];
}

/** The share of a price that is left after a discount: 0.8 for `20%`, `-20%` and `8折`. Null if the text is none. */
function restAfter(text: string): number | null {
  if (/^[-–—]?$/.test(text)) return 1;
  const tenths = /^(\d)\.?(\d?)\s*折$/.exec(text);
  if (tenths) return Number(`0.${tenths[1]}${tenths[2]}`);
  const percent = readTaxRate(text.replace(/^[-−]/, ''));
  return typeof percent === 'number' && percent < 100 ? 1 - percent / 100 : null;
}
