import { randomCode } from '@floodgate/contracts/random-code';
import { cellText, ColumnCheck } from '@floodgate/contracts/tables';
import { countIn, linesIn } from '../parts/typed.js';
import type { FieldRow } from '../spreadsheet/columns/opened-file.js';
import { exactText } from '../spreadsheet/lists/list-table.js';

export interface Invitation {
  code: string;
  /** How many accounts can join with it. */
  uses: number;
}

/** The entries of a list, each once, and the rows that have something else. */
export interface MemberRows<Entry> {
  entries: Entry[];
  refused: number[];
}

export const usesMax = 1_000_000_000;

const isCode = (text: string): boolean => text.length >= 8 && text.length <= 100 && !/\p{C}/u.test(text);

export function typedCodes(typed: string, uses: number): MemberRows<Invitation> {
  const lines = linesIn(typed);
  const codes = new Set(lines.map(({ text }) => text).filter(isCode));
  const refused = lines.filter(({ text }) => !isCode(text)).map(({ number }) => number);
  return { entries: [...codes].map((code) => ({ code, uses })), refused };
}

/** A row without a number of uses admits one account. */
export function fileCodes(rows: readonly FieldRow<'code' | 'uses'>[]): MemberRows<Invitation> {
  const codes = rows.map(({ values }) => cellText(exactText(values.code ?? '')));
  const column = new ColumnCheck(codes, { holdsCodes: true });
  const entries = new Map<string, Invitation>();
  const refused = new Array<number>();
  for (const [at, { number, values }] of rows.entries()) {
    const code = codes[at]!;
    const uses = countIn(String(values.uses ?? '').trim() || '1', usesMax);
    if (uses === null || !isCode(code) || column.errorOf(code) !== null) refused.push(number);
    else if (!entries.has(code)) entries.set(code, { code, uses });
  }
  return { entries: [...entries.values()], refused };
}

export const newCodes = (count: number, uses: number): Invitation[] =>
  Array.from({ length: count }, () => ({ code: randomCode(), uses }));

/** Only for codes of {@link newCodes}, which need no quotes. */
export const codesCsv = (codes: readonly Invitation[]): string =>
  ['code,uses', ...codes.map(({ code, uses }) => `${code},${uses}`), ''].join('\r\n');
