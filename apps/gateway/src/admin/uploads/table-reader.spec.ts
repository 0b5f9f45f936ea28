import { describe, expect, it } from '@jest/globals';
import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { cellText, CsvParser, invitationLayout, protectText, rowCharactersMax } from '@floodgate/contracts/tables';
import { TableReader } from './table-reader.js';
import { UploadedText } from './uploaded-text.js';
import { ValueReader, type ReadRow } from './value-reader.js';

const columns = [
  { name: 'code', rule: invitationLayout.rules.code },
  { name: 'uses', rule: invitationLayout.rules.uses, optional: true, mayBeEmpty: 'any', integer: true },
] as const;

/** Reads a file in pieces of this size. */
function read(
  file: string | Buffer,
  { size = 5, encoding = 'utf-8' } = {},
): { entries: ReadRow[]; error: string | null } {
  const bytes = Buffer.from(file as string);
  const text = new UploadedText(encoding);
  const reader = new TableReader({ columns });
  const values = new ValueReader(columns);
  const entries: ReadRow[] = [];
  for (let at = 0; at < bytes.length; at += size)
    entries.push(...values.push(reader.push(text.decode(bytes.subarray(at, at + size), false), false), false));
  entries.push(...values.push(reader.push(text.decode(Buffer.alloc(0), true), true), true));
  return { entries, error: text.error ?? reader.error };
}

/** The entries as `line code uses` or `line error`. */
const shown = (file: string | Buffer, options = {}): string[] =>
  read(file, options).entries.map((entry) =>
    'error' in entry ? `${entry.line} ${entry.error as string}` : `${entry.line} ${entry.values.join(' ')}`.trimEnd(),
  );
const valuesIn = (file: string | Buffer, options = {}): string[] =>
  shown(file, options).map((entry) => entry.replace(/^\d+ /, ''));

const utf16 = (text: string): Buffer => Buffer.from(`\uFEFF${text}`, 'utf16le');

describe('a table', () => {
  it.each<[string, string | Buffer]>([
    ['as it is', 'code\n0012\nKäse\n'],
    ['without a last line break', 'code\n0012\nKäse'],
    ['with CRLF', 'code\r\n0012\r\nKäse\r\n'],
    ['with CR', 'code\r0012\rKäse\r'],
    ['with several kinds of line breaks', 'code\r\n0012\nKäse\r'],
    ['with a byte-order mark', '\uFEFFcode\n0012\nKäse\n'],
    ['with a byte-order mark before a quote', '\uFEFF"code"\n"0012"\n"Käse"\n'],
    ['in UTF-16 little-endian', utf16('code\r\n0012\r\nKäse\r\n')],
    ['in UTF-16 big-endian', utf16('code\n0012\nKäse\n').swap16()],
    ['with a space before its quotes', 'id, "code"\n1, "0012"\n2, "Käse"\n'],
    ['with capitals in the header', 'Code\n0012\nKäse\n'],
    ['with blanks in the header', ' CODE \n0012\nKäse\n'],
    ['with semicolons', 'name;code\nA;0012\nB;Käse\n'],
    ['with tabs', 'name\tcode\nA\t0012\nB\tKäse\n'],
    ['with a `sep=` line', 'sep=;\ncode;name\n0012;A, B\nKäse;C\n'],
    ['with a quoted `sep=` line', '"sep=|"\ncode|name\n0012|A;B\nKäse|C\n'],
    ['with an empty column at the end', 'code;\n0012;\nKäse;\n'],
    ['with other columns', 'id,Code,note\n1,0012,"a, b"\n2,Käse,"two\nlines"\n'],
    ['with rows that end early', 'code,note\n0012\nKäse,x\n'],
    ['with a title', 'Codes\n\nCode,Name\n0012,A\nKäse,B\n'],
    ['with a title and notes', 'Winter sale;;\nExported: 2026-11-27;;\n;;\nCode;Name;\n0012;A;\nKäse;B;\n'],
    ['with empty rows', 'code,name\n\n0012,A\n,\n   \nKäse,B\n,\n,\n'],
    ['with a repeated header', 'code\n0012\nCODE\nKäse\n'],
    ['with a repeated header in another order', 'code,name\n0012,A\nname,code\nB,Käse\n'],
    ['with text marked as in a formula', 'code\n="0012"\n="Käse"\n'],
    ['with quoted text marked as in a formula', 'code\n"=""0012"""\n"=""Käse"""\n'],
    ['with text marked by an apostrophe', "code\n'0012\n'Käse\n"],
    ['with blanks around values', 'code\n  0012\n"Käse "\n'],
    ['with zero bytes, as in columns of a fixed width', 'code\n0012\0\0\nKäse\0\n'],
    ['with the character that ended files in DOS', 'code\r\n0012\r\nKäse\r\n\u001A'],
    ['with blanks that nobody sees', 'code\n0012\u200B\n\u00A0Käse\n'],
  ])('%s has the same values', (_, file) => {
    for (const size of [1, 2, 7, 1_000]) expect(valuesIn(file, { size })).toEqual(['0012', 'Käse']);
  });

  it('with thousands of blanks inside a value does not block the process', () => {
    const value = `a${' '.repeat(rowCharactersMax - 10)}b`;
    expect(valuesIn(`code\n${value}\n`, { size: 10_000 })).toEqual([value]);
  });

  it('may be in an encoding that the request names', () => {
    const file = Buffer.from('code\nK\xE4se\n', 'latin1');
    expect(valuesIn(file, { encoding: 'windows-1252' })).toEqual(['Käse']);
    expect(shown(file)).toEqual(['2 the code is in another encoding: save the file as UTF-8, or name its charset']);
  });

  it.each([
    ['4.00638E+12', /spreadsheet has changed/],
    ['"4,00638E+12"', /spreadsheet has changed/],
    ['4006381333931.0', /spreadsheet has changed/],
    ['#N/A', /spreadsheet error/],
    ['K\uFFFDse', /another encoding/],
    ['A1;', /more than one column/],
    ['A1\tx', /more than one column/],
    ['A1,x', /more than one column/],
    ['"A1" x', /beside a quoted value/],
  ])('with the damaged value %s gets an error with the line and the cause', (value, cause) => {
    const [first, error = '', last] = shown(`code\ngood-1\n${value}\ngood-2\n`);
    expect([first, last]).toEqual(['2 good-1', '4 good-2']);
    expect(error).toMatch(/^3 /);
    expect(error).toMatch(cause);
    expect(error).not.toContain(value);
  });

  it.each(['A;B', '#1', '1E5', '12E-34', '5.0-beta', 'a=b', '"quoted ""text"""', "it's"])(
    'may contain the value %s, because it may be a code',
    (value) => {
      expect(valuesIn(`code\n${value}\n`)).toEqual([value === '"quoted ""text"""' ? 'quoted "text"' : value]);
    },
  );

  it.each([
    ['code,name\nTotal,12\n', '2 the code is a total or a note, not a value'],
    ['code,name\nA1;x\n', '2 uses a different separator from the header'],
    ['code,name\nA1,b,c\n', '2 has more columns than the header'],
    ['code,name\n,b\n', '2 the code is missing'],
  ])('%j gets an error for the row that does not fit the header', (file, error) => {
    expect(shown(file)).toEqual([error]);
  });

  it.each([
    ['', 'is empty'],
    ['\n\n', 'is empty'],
    [
      'a\nb\n',
      'has no header: one of its first lines must name the column `code`. If the column has another name, give it with the option `column`',
    ],
    ['code,code\na,b\n', 'has two columns with the name `code`'],
    ['KJ3-0012\ncode\nKJ3-0013\n', 'has a value above the header, in line 1: move the header to the top'],
    ['code;Eingel\uFFFDst\nA1;ja\n', expect.stringMatching(/^is in another encoding/)],
    ['PK\x03\x04...', 'is an Excel or LibreOffice workbook: save the sheet as CSV UTF-8'],
  ])('%j is refused as a whole', (file, error) => {
    expect(read(file)).toEqual({ entries: [], error });
  });

  it.each([
    ['5', '5'],
    ['5.0', '5'],
    ['1.2E+1', '12'],
    ['１２', '12'],
    ['="7"', '7'],
    ['', ''],
    ['1.000', null],
    ['"1,000"', null],
    ['2.5', null],
    ['-1', null],
    ['many', null],
  ])('reads the integer %j as %j', (cell, value) => {
    const [entry] = read(`code,uses\na,${cell}\n`).entries;
    expect(entry).toEqual(
      value === null
        ? { line: 2, error: 'the uses must be a whole number, written with digits only' }
        : { line: 2, values: ['a', value] },
    );
  });
});

describe('the rows of a table', () => {
  it('have the texts that an export wrote, also those that a spreadsheet would calculate', async () => {
    const text = fc
      .string({ unit: fc.constantFrom('=', '+', '-', '@', "'", '"', ',', '\n', ' ', 'O', 'é', '1'), maxLength: 8 })
      .filter((made) => made === made.trim());
    const exported = (made: string): string => `"${protectText(made).replaceAll('"', '""')}"`;
    await fc.assert(
      fc.property(fc.array(text, { minLength: 1 }), (texts) => {
        const rows = new CsvParser(',').push(`${texts.map(exported).join(',')}\n`, false);
        expect(rows.map((row) => 'cells' in row && row.cells.map((cell) => cellText(cell)))).toEqual([texts]);
      }),
      { seed: 46, numRuns: 1_000, examples: [[["=O'Neil", '=HYPERLINK("http://x")', '+49 30 1', '01067', "'tis"]]] },
    );
  });

  it('are the same that csv-parse finds, however the stream is divided into pieces', async () => {
    const cell = fc.string({ unit: fc.constantFrom('a', '"', ',', '\n', ' ', 'é'), maxLength: 6 });
    await fc.assert(
      fc.property(
        fc.array(fc.array(cell, { minLength: 2, maxLength: 3 }), { minLength: 1 }),
        fc.nat(9),
        (rows, size) => {
          const quoted = (text: string): string => (/^[aé]*$/.test(text) ? text : `"${text.replaceAll('"', '""')}"`);
          const file = `${rows.map((cells) => cells.map(quoted).join(',')).join('\n')}\n`;
          const parser = new CsvParser(',');
          const found = [];
          for (let at = 0; at < file.length; at += size + 1)
            found.push(...parser.push(file.slice(at, at + size + 1), false));
          expect(found.map((row) => 'cells' in row && row.cells)).toEqual(
            parse(file, { relax_column_count: true, skip_empty_lines: false }),
          );
        },
      ),
      { seed: 1 },
    );
  });

  it('are found again after an unclosed quote, and after a line that is too long', () => {
    const filler = Array.from({ length: 10 }, () => 'x'.repeat(rowCharactersMax / 8));
    for (const broken of ['"open', 'y'.repeat(rowCharactersMax * 2)]) {
      const parser = new CsvParser(',');
      const file = [broken, ...filler, 'last', ''].join('\n');
      const rows = [];
      for (let at = 0; at < file.length; at += 10_000) rows.push(...parser.push(file.slice(at, at + 10_000), false));
      expect(rows).toHaveLength(12);
      expect(rows[0]).toMatchObject({ line: 1, error: expect.any(String) });
      expect(rows.at(-1)).toEqual({ line: 12, cells: ['last'] });
    }
  });
});
