import { expect, it } from '@jest/globals';
import { accountsIn, typedAccounts } from '../spreadsheet/lists/accounts.js';
import { codesCsv, fileCodes, newCodes, typedCodes } from './members.js';

const rowsOf = <Values>(...all: Values[]) =>
  all.map((values, at) => ({ number: at + 2, isShifted: false, cells: [], values }));

it('typed accounts are split as mail programs copy them', () => {
  expect(typedAccounts('ada@x.de, bob@x.de;\n\n auth0|1 2 \nada@x.de,')).toEqual({
    accounts: ['ada@x.de', 'bob@x.de', 'auth0|1 2'],
    refused: [],
  });
});

it('names are dropped from pasted addresses, in a text box and in a file', () => {
  const pasted = '"Lee, Ada" <ada@x.de>; Bob Müller <bob@x.de>';
  const read = { accounts: ['ada@x.de', 'bob@x.de'], refused: [] };
  expect([typedAccounts(pasted), accountsIn(rowsOf({ account: pasted }))]).toEqual([read, read]);
});

it('a domain or a name is not stored as an account that would let nobody in', () => {
  expect(typedAccounts('@x.de\nAda Lee; Cy <cy@x.de>\nbob@x.de\n*@x.de\n李')).toEqual({
    accounts: ['bob@x.de'],
    refused: [1, 2, 4, 5],
  });
  expect(accountsIn(rowsOf({ account: '@x.de' }, { account: 'bob@x.de' }))).toEqual({
    accounts: ['bob@x.de'],
    refused: [2],
  });
});

it('codes that are short, damaged or without a use are refused by their row', () => {
  expect(typedCodes('short\nlong-enough', 3)).toEqual({ entries: [{ code: 'long-enough', uses: 3 }], refused: [1] });
  const rows = rowsOf(
    { code: 'first-code', uses: '' },
    { code: '4.00638E+12', uses: '1' },
    { code: 'third-code', uses: '0' },
  );
  expect(fileCodes(rows)).toEqual({ entries: [{ code: 'first-code', uses: 1 }], refused: [3, 4] });
});

it('generated codes differ, and their file has no formula, number or date', () => {
  const lines = codesCsv(newCodes(2_000, 3)).trim().split('\r\n').slice(1);
  expect(new Set(lines).size).toBe(2_000);
  expect(lines.filter((line) => !/^(?:[A-Z2-9]{4}-){2}[A-Z2-9]{4},3$/.test(line))).toEqual([]);
});
