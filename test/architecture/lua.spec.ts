import { describe, expect, it } from '@jest/globals';
import path from 'node:path';
import { files, findAll, isTest, type SourceFile } from './source.js';

const luaFiles = files('apps/**/*.lua');
const includes = luaFiles.filter((file) => file.path.includes('/includes/'));
const scripts = luaFiles.filter((file) => !includes.includes(file));
const includesOf = ({ text }: SourceFile): SourceFile[] =>
  includes.filter((file) => text.includes(`\n-- include includes/${path.basename(file.path)}\n`));
const production = files('apps/*/src/**/*.ts').filter((file) => !isTest(file));

describe.each(scripts.map((script) => [script.path, script] as const))('%s', (name, script) => {
  it('has a header with purpose, KEYS, ARGV and results', () => {
    expect(headerErrors(script.text)).toEqual([]);
  });

  it('returns exactly the results in its header', () => {
    expect(wordErrors([script, ...includesOf(script)].map(({ text }) => text).join('\n'))).toEqual([]);
  });

  it('is loaded once, in its folder, by a class that handles exactly its results', () => {
    const loaders = findAll(
      production.filter(({ text }) => text.includes(path.basename(name))),
      new RegExp(`(\\w+): new RedisScript\\('${path.basename(name)}'(?:, import\\.meta\\.url)?\\)`, 'g'),
    );
    expect(loaders.map((loader) => path.dirname(loader.path))).toEqual([path.dirname(name)]);
    const wrappers = production.filter((file) => file.text.includes(`scripts.${loaders[0]?.found}.`));
    expect(unionErrors(script.text, wrappers, scripts)).toEqual([]);
  });
});

it('every include is used by a script', () => {
  expect(new Set(scripts.flatMap(includesOf))).toEqual(new Set(includes));
});

/** The comment lines before the first line of code. */
function header(text: string): string[] {
  const lines = text.split('\n');
  return lines
    .slice(
      0,
      lines.findIndex((line) => !/^(--|#!)/.test(line)),
    )
    .filter((line) => line.startsWith('--'))
    .map((line) => line.slice(3));
}

function headerErrors(text: string): string[] {
  const lines = header(text);
  const errors: [boolean, string][] = [
    [/^[A-Z]\w+ /.test(lines[0] ?? '') || /^[A-Z]\w+\.$/.test(lines[0] ?? ''), 'no purpose'],
    [lines.some((line) => line.startsWith('KEYS[1]')), 'no KEYS'],
    [lines.some((line) => line.startsWith('ARGV')), 'no ARGV'],
    [lines.some((line) => line.startsWith('Returns')) && words(text).length > 0, 'no words'],
  ];
  return errors.filter(([fine]) => !fine).map(([, error]) => error);
}

/**
 * Reads the results from the header: `word: a | b (when) | c`, or `attempt: a|more   b` with at least two spaces between results.
 */
function words(text: string): string[] {
  const labelled = (label: string): string => {
    const lines = header(text);
    const at = lines.findIndex((line) => new RegExp(`^(Returns| ) ?${label}: `).test(line));
    const end = lines.findIndex((line, index) => index > at && !line.startsWith('    '));
    return at < 0
      ? ''
      : [lines[at]!.replace(new RegExp(`.*${label}: `), ''), ...lines.slice(at + 1, end < 0 ? undefined : end)].join(
          '   ',
        );
  };
  const named = labelled('word')
    .replaceAll(/\([^)]*\)/g, '')
    .split('|');
  const perAttempt = labelled('attempt')
    .split(/\s{2,}/)
    .map((token) => token.split('|')[0]!);
  return [...named, ...perAttempt].map((word) => word.trim()).filter(Boolean);
}

function wordErrors(text: string): string[] {
  const body = text
    .split('\n')
    .filter((line) => !line.startsWith('--'))
    .join('\n');
  const returned = [...body.matchAll(/\breturn\s+(\{?[^,\n]*)/g)].flatMap((match) =>
    [...match[1]!.matchAll(/(?:\{ |return |and |or |^)'([a-z-]+)[|']/g)].map((word) => word[1]!),
  );
  return [
    ...words(text)
      .filter((word) => !new RegExp(`'${word}[|']`).test(body))
      .map((word) => `${word} is never returned`),
    ...returned.filter((word) => !words(text).includes(word)).map((word) => `${word} is not in the header`),
  ];
}

function unionErrors(text: string, wrappers: readonly SourceFile[], all: readonly SourceFile[]): string[] {
  const own = words(text);
  const code = wrappers.map((file) => file.text).join('\n');
  const unions = [...code.matchAll(/'[a-z-]+'(?: \| '[a-z-]+')+/g)].map((match) =>
    match[0].replaceAll("'", '').split(' | '),
  );
  // A file may load several scripts, so ignore union types with the results of another script.
  const foreign = (union: string[]) =>
    all.some((script) => script.text !== text && union.every((word) => words(script.text).includes(word)));
  return [
    ...own.filter((word) => !code.includes(`'${word}'`)).map((word) => `no class handles ${word}`),
    ...unions
      .filter((union) => union.some((word) => own.includes(word)) && !foreign(union))
      .flat()
      .filter((word) => !own.includes(word))
      .map((word) => `the script never returns ${word}`),
  ];
}
