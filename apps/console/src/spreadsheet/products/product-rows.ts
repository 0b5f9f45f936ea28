import { cellText } from '@floodgate/contracts/tables';
import { fieldRows, sheetOf, type OpenedFile } from '../columns/opened-file.js';
import { shownText, type Cell } from '../sheet.js';
import { plainText } from './plain-text.js';
import { optionFields, productLayout, type Field } from './product-columns.js';

/** One row of an assortment, whatever file or form it comes from. */
export interface ProductRow {
  number: number;
  values: Readonly<Partial<Record<Field, Cell>>>;
  /** Such as `Size`, for each field of an option. */
  optionNames?: readonly string[];
  /** Rows that are typed as one product have the same number here. Such a row is never a heading or a note. */
  card?: number;
  /** Its cells have moved, so the merchant must type price and units. */
  isShifted?: boolean;
}

export const textOf = (cell: Cell | undefined): string => cellText(shownText(cell ?? ''));
export const oneLine = (text: string): string => text.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim();

/** A heading can have the word that belongs to each number below it: `库存(万件)`, `Qty (boxes)`. */
const wordInHeading = /[(（](?:in )?([千万萬][元件个]?|k|箱|打|box(?:es)?|cases?|cartons?|kartons?|dozen)[)）]/i;

/** The rows below the header, with the columns that the merchant has chosen. */
export function productRows(file: OpenedFile<Field>): ProductRow[] {
  const { at, columns } = file.header;
  const headOf = (field: Field): string => textOf(sheetOf(file).rows[at]?.cells[columns[field] ?? -1]);
  const names = optionFields.map(headOf);
  const words = (['price', 'listPrice', 'quota'] as const).flatMap((field) => {
    const word = wordInHeading.exec(headOf(field))?.[1];
    return word ? [[field, word] as const] : [];
  });
  return fieldRows(productLayout, file).map(({ number, values, optionNames = names, isShifted }) => {
    for (const [field, word] of words)
      if (/\d$/.test(textOf(values[field]))) values[field] = textOf(values[field]) + word;
    if (typeof values.description === 'string') values.description = plainText(values.description);
    return { number, optionNames, isShifted, values: isShifted ? { ...values, price: '', quota: '' } : values };
  });
}
