import { describe, expect, it } from '@jest/globals';
import { reasons } from '@floodgate/contracts';
import { files } from './source.js';

const sources = (...patterns: string[]) =>
  patterns.flatMap((pattern) => files(pattern)).filter(({ path }) => !path.endsWith('spec.ts'));

/** The fields in which the API sends English sentences. */
const sentence = String.raw`(?:\w+\??\.)*(?:detail|message|warning|armError|english|problem)\b`;
const reading = new RegExp(
  [
    String.raw`\b${sentence}[?!]?\.(?:match|matchAll|search|includes|startsWith|endsWith|indexOf|replace|replaceAll|split)\(`,
    String.raw`\.(?:test|exec)\(${sentence}`,
    String.raw`\b${sentence} [!=]== ['"\`]\w+ `,
  ].join('|'),
  'g',
);
/** A regular expression that begins a row of a table, or has several words. */
const pattern = /\[\s*\/[^/*\n]|[(=,] ?\/\^?[A-Za-z]+ [a-z]+/g;

describe('pages translate errors by their keys', () => {
  it.each([
    '/^must be/.test(message)',
    'pattern.exec(fault.detail)',
    'detail.matchAll(rows)',
    "row.warning?.includes(', …')",
    "refusal.detail === 'Nothing is left.'",
  ])('this counts as reading a sentence: %s', (code) => expect(code.match(reading)).not.toBeNull());

  it('no page reads a sentence of the API', () => {
    const pages = sources('apps/{console,storefront}/src/**/*.{ts,tsx}', 'libs/{client,pages}/src/**/*.{ts,tsx}');
    expect(pages.length).toBeGreaterThan(500);
    expect(pages.flatMap(({ path, text }) => text.match(reading)?.map((code) => `${path}: ${code}`) ?? [])).toEqual([]);
  });

  it('no table of texts has a regular expression', () => {
    expect("[/^is missing/, 'This is required.']".match(pattern)).not.toBeNull();
    const tables = sources('apps/{console,storefront}/src/**/*texts.ts', 'apps/console/src/reasons/*');
    expect(tables.filter(({ text }) => text.match(pattern)).map(({ path }) => path)).toEqual([]);
  });
});

describe('the catalogue of reasons', () => {
  it('has each key once, in the form that the API promises', () => {
    const keys = files('libs/contracts/src/reasons/*/*.ts').flatMap(({ text }) =>
      [...text.slice(text.lastIndexOf('export const')).matchAll(/^ {2}'?([a-z0-9]+(?:-[a-z0-9]+)*)'?:/gm)].map(
        ([, key]) => key!,
      ),
    );
    expect(keys.toSorted()).toEqual(Object.keys(reasons).toSorted());
  });

  it('has no key that no service sends', () => {
    const code = sources('apps/*/src/**/*.ts', 'libs/{contracts,platform}/src/**/*.ts')
      .filter(({ path }) => !/\/reasons\/|^apps\/(?:console|storefront|cli)\//.test(path))
      .map(({ text }) => text)
      .join('\n');
    const used = new Set(code.match(/(?<=['"])[a-z0-9-]+(?=['"])/g));
    expect(Object.keys(reasons).filter((key) => !used.has(key))).toEqual([]);
  });
});
