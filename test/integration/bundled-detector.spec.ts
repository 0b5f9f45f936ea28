import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { guessEncoding } from '@floodgate/contracts/guess-encoding';
import { describe, expect, it } from '@jest/globals';
import iconv from 'iconv-lite';

/** Bundles guess-encoding.ts as the builds do, and guesses the files on standard input. Rolldown loads native code, so it needs a process of its own. */
const guessWithBundle = `
import { readFileSync } from 'node:fs';
import { build } from 'rolldown';
import { unusedCharsets } from './rolldown.packages.config.mjs';
const input = 'libs/contracts/src/tables/guess-encoding.ts';
const { output: [{ code }] } = await build({ input, platform: process.argv[1], plugins: [unusedCharsets], write: false });
const { guessEncoding } = await import('data:text/javascript;base64,' + Buffer.from(code).toString('base64'));
const guesses = JSON.parse(readFileSync(0, 'utf8')).map((file) => guessEncoding(Buffer.from(file, 'base64')));
process.stdout.write(JSON.stringify({ guesses, bytes: code.length }));`;

const lists = [
  ['windows-1252', ['Größe;Stück;Preis', 'Kaffeetasse, weiß;12;9,50 €', 'Müslischale, grün;3;24,00 €']],
  ['windows-1251', ['Номер заказа;Трек-номер', 'Кружка белая;RA123', 'Чайник заварочный;RA124']],
  ['gb18030', ['订单号,运单号,快递公司', 'A1,SF1001,顺丰速运', 'A2,YT1002,圆通快递']],
  ['shift_jis', ['注文番号,お問い合わせ番号', 'マグカップ,1001', 'きゅうす,1002']],
  ['utf-8', ['商品,Größe', '马克杯,Кружка', 'Théière,42']],
] as const;
/** Each list whole, and then only its header, where the guess is closest. */
const files = [3, 1].flatMap((count) =>
  lists.map(([encoding, lines]) => iconv.encode(lines.slice(0, count).join('\r\n'), encoding)),
);

describe.each(['node', 'browser'])('the charset detector, bundled for %s without unused models', (platform) => {
  it('guesses like the complete one, in less than half its size', () => {
    const output = execFileSync(process.execPath, ['--input-type=module', '--eval', guessWithBundle, platform], {
      cwd: path.resolve(import.meta.dirname, '../..'),
      input: JSON.stringify(files.map((file) => Buffer.from(file).toString('base64'))),
      encoding: 'utf8',
    });
    const { guesses, bytes } = JSON.parse(output);
    expect(guesses.slice(0, lists.length)).toEqual(lists.map(([encoding]) => encoding));
    expect(guesses).toEqual(files.map(guessEncoding));
    expect(bytes).toBeLessThan(550_000);
  });
});
