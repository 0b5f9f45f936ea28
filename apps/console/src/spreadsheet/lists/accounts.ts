import {
  accountsInLine,
  accountsInValue,
  cellText,
  ColumnCheck,
  exactAccount,
  isAccountId,
  isWholeDomain,
} from '@floodgate/contracts/tables';
import { linesIn } from '../../parts/typed.js';
import type { FieldRow } from '../columns/opened-file.js';
import { exactText } from './list-table.js';

/** The accounts in a list, each once and ready for the API, and the rows that have something else. */
export interface AccountRows {
  accounts: string[];
  refused: number[];
}

/** Reads the rows of a file. */
export function accountsIn(rows: readonly FieldRow<'account'>[]): AccountRows {
  const cells = rows.map(({ number, values }) => ({
    number,
    accounts: accountsInValue(cellText(exactText(values.account ?? ''))),
  }));
  const column = new ColumnCheck(cells.flatMap(({ accounts }) => accounts ?? []));
  const isSound = (account: string): boolean =>
    isAccountId(account) && !isWholeDomain(account) && column.errorOf(account) === null;
  return collect(
    cells.map(({ number, accounts }) => ({
      number,
      accounts: accounts?.every(isSound) ? accounts.map(exactAccount) : null,
    })),
  );
}

/** Reads the lines of a text box. */
export const typedAccounts = (typed: string): AccountRows =>
  collect(linesIn(typed).map(({ number, text }) => ({ number, accounts: accountsInLine(text) })));

const collect = (rows: readonly { number: number; accounts: string[] | null }[]): AccountRows => ({
  accounts: [...new Set(rows.flatMap(({ accounts }) => accounts ?? []))],
  refused: rows.filter(({ accounts }) => accounts === null).map(({ number }) => number),
});
