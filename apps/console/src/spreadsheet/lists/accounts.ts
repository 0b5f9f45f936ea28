import { asciiAccountOf, cellText, ColumnCheck } from '@floodgate/contracts/tables';
import type { FieldRow } from '../columns/opened-file.js';
import { exactText } from './list-table.js';

/** As identity providers name accounts, or a mail address that has such a form. */
export const isAccount = (text: string): boolean => /^[ -~]{1,255}$/.test(asciiAccountOf(text));

/** So many values show what the column contains. */
const learned = 500;

/** The accounts in a list, each once, and the rows that have something else. */
export function accountsIn(rows: readonly FieldRow<'account'>[]): { accounts: string[]; refused: number[] } {
  const texts = rows.map(({ number, values }) => ({
    number,
    text: asciiAccountOf(cellText(exactText(values.account ?? ''))),
  }));
  const column = new ColumnCheck('account');
  column.learn(texts.slice(0, learned).map(({ text }) => text));
  const accounts = new Set<string>();
  const refused = new Array<number>();
  for (const { number, text } of texts) {
    if (isAccount(text) && column.errorOf(text) === null) accounts.add(text);
    else refused.push(number);
  }
  return { accounts: [...accounts], refused };
}
