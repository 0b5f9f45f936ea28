import { Readable } from 'node:stream';
import type { UploadView } from '@floodgate/contracts';
import { expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { protectText } from '@floodgate/contracts/tables';
import { Upload, type Chunk } from './upload.js';

async function upload(file: string | Buffer): Promise<{ stored: string[]; view?: UploadView }> {
  const stored: string[] = [];
  const list = {
    columns: [{ name: 'code', rule: { headings: 'code' }, holdsCodes: true }],
    chunkMax: 1_000,
    inFlightMax: 1,
    read: ([code = '']: readonly string[]) => ({ value: code }),
    store: async ({ items }: Chunk<string>) => ({ added: stored.push(...items), duplicates: 0 }),
  } as const;
  const response = await new Upload(list, { type: 'text/csv', encoding: 'utf-8' }).run(
    Readable.from([Buffer.from(file as string)]),
  );
  return { stored, ...(response.ok && { view: response.value }) };
}

const char = (characters: string) => fc.constantFrom(...characters.split(''));
/** Codes of one form, with letters for `A` and digits for `0`. */
const codes = fc
  .constantFrom(
    '0000000000000',
    '0000000000000000',
    'AAAA-0000',
    'AAA-00',
    '00-00',
    'AAAAAAAA',
    'A0A0A0A0A0',
    '0000 0000 0000',
  )
  .chain((form) =>
    fc.uniqueArray(
      fc
        .tuple(
          ...Array.from(form, (one) =>
            one === '0' ? char('0123456789') : one === 'A' ? char('ABCDEFGHJKLMNPQRSTUVWXYZ') : fc.constant(one),
          ),
        )
        .map((parts) => parts.join('')),
      { minLength: 3, maxLength: 12 },
    ),
  );

/** Lost zeros in front cannot be recognized, so numbers with such zeros stay as they are. */
const asNumber = (write: (value: number) => string) => (code: string) =>
  /^[1-9]\d{3,}$/.test(code) ? write(Number(code)) : code;
function inCountry(locale: string, digits = 0): (code: string) => string {
  const format = new Intl.NumberFormat(locale, { minimumFractionDigits: digits });
  return asNumber((value) => format.format(value));
}
/** What programs make of one value. The result is the code again, or must be refused. */
const valueDamages = {
  ...Object.fromEntries(['en', 'de', 'fr', 'de-CH', 'pl'].map((locale) => [`number in ${locale}`, inCountry(locale)])),
  'amount in en': inCountry('en', 2),
  'amount in de': inCountry('de', 2),
  'decimal number': asNumber((value) => `${value}.00`),
  float: asNumber((value) => value.toExponential(5).replace('e+', 'E')),
  rounded: asNumber((value) => value.toExponential(5)),
  ...Object.fromEntries(
    ['NULL', '\\N', 'nan', 'None', 'n/a', '-', '#N/A', '#REF!', '21-Mar', '21.03.2026'].map((text) => [
      text,
      () => text,
    ]),
  ),
  'zero-width blanks': (code: string) => `\u200B${code.slice(0, 2)}\u200B${code.slice(2)}\u200E`,
  'values of INSERT': (code: string) => `('${code}')`,
  'zero bytes': (code: string) => `${code}\0\0`,
  apostrophe: (code: string) => `'${code}`,
};
/** How programs save a table. Its codes stay the same. */
const fileDamages: Record<string, (lines: readonly string[]) => string | Buffer> = {
  unchanged: (lines) => lines.join('\n'),
  'from Windows': (lines) => `\uFEFF${lines.join('\r\n')}\r\n`,
  'in UTF-16': (lines) => Buffer.from(`\uFEFF${lines.join('\n')}`, 'utf16le'),
  'with a title': (lines) => ['Winter sale', '', ...lines].join('\n'),
  'with a total': (lines) => [...lines, '', 'Total: 12'].join('\n'),
  'from DOS': (lines) => `${lines.join('\r\n')}\r\n\u001A`,
  'with other columns': (lines) =>
    lines
      .map((line, at) => `${at},"${line}",${at === 0 ? 'price' : '10,00'}`)
      .join('\n')
      .replace('0,', 'id,')
      .replaceAll(/,(\d+,00)$/gm, ',"$1"'),
};

it('a damaged file is read right or refused, and no wrong code is stored', async () => {
  await fc.assert(
    fc.property(
      codes,
      fc.constantFrom(...Object.entries(valueDamages)),
      fc.constantFrom(...Object.entries(fileDamages)),
      fc.nat(),
      fc.boolean(),
      async (clean, [, damage], [, save], pick, isAll) => {
        const damaged = clean.map((code, at) => (isAll || at === pick % clean.length ? damage(code) : code));
        const quoted = damaged.map((code) => (code.includes(',') ? `"${code}"` : code));
        const { stored, view } = await upload(
          save(['code', ...(save === fileDamages['with other columns'] ? damaged : quoted)]),
        );
        expect(clean).toEqual(expect.arrayContaining(stored));
        // Each code that is missing has an error.
        if (view) expect(view.invalid).toBeGreaterThanOrEqual(clean.length - stored.length);
      },
    ),
    { seed: 43, numRuns: 1000 },
  );
});

/** Texts that an export marks, because a spreadsheet would take them for a formula. */
const formulaLike = fc
  .tuple(char("-+=@'＝＋－＠"), fc.string({ unit: char('-+=@\'"(;,/ aZé09.'), maxLength: 10 }))
  .map((parts) => parts.join(''))
  .filter((text) => text === text.trim());

it('every text that an export has protected comes back', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(formulaLike, { minLength: 1, maxLength: 9 }), async (texts) => {
      const rows = texts.map((text, at) => `"${protectText(text).replaceAll('"', '""')}",${at}`);
      expect((await upload(['code,note', ...rows].join('\n'))).stored).toEqual(texts);
    }),
    {
      seed: 47,
      numRuns: 500,
      examples: [[['=HYPERLINK("http://x")', "=O'Neil", "=x'", "'quoted'", '-', '+1.5E+10', '- see above', '@ann']]],
    },
  );
});
