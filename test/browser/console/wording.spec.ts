import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { englishSentences, technicalWords } from './wording.js';

const root = path.join(import.meta.dirname, '../../../apps/console/src');
const sourceOf = (file: string): string => readFileSync(path.join(root, file), 'utf8');
const files = globSync('**/*-texts.ts', { cwd: root });
/** Only operators and auditors open these. */
const isForEngineers = (file: string): boolean => /^(?:pipeline|queues|settings|records)\//.test(file);

/** The sentences and labels in a file of texts, without comments, patterns, keys and the values that are filled in. */
function textsIn(source: string): string[] {
  let code = source.replace(/^\s*(?:\/\*\*|\*|\/\/).*$|(?<=\[\s*)\/.+?\/i?,/gm, '');
  for (let depth = 0; depth < 3; depth++) code = code.replace(/\$\{[^{}]*\}/g, '…');
  const strings = [...code.matchAll(/(?:'([^'\n]*)'|`([^`]*)`)(:?)/g)].filter(([, , , colon]) => !colon);
  return strings.map(([, plain, template]) => plain ?? template!).filter((text) => /[ \p{Script=Han}]/u.test(text));
}

describe('the words of the console', () => {
  it.each([
    'Will be armed at once.',
    'Refund started: out-of-inventory',
    '/items/3/title is too long',
    'must be after opensAt',
    'Opens at 2026-11-27T10:00:00.000Z.',
    'INVALID_TRANSITION',
  ])('counts as technical: %s', (text) => expect(technicalWords(text)).not.toEqual([]));

  it('has no technical word in a text for merchants, also where no scene shows it', () => {
    const texts = files.filter((file) => !isForEngineers(file)).flatMap((file) => textsIn(sourceOf(file)));
    expect(texts.length).toBeGreaterThan(1_000);
    expect(texts.flatMap(technicalWords)).toEqual([]);
  });

  it('has no English sentence in a Chinese text', () => {
    const chinese = files.flatMap((file) => {
      const source = sourceOf(file);
      const tables = source.match(/^ {2}'zh-CN': \{\n[^]*?^ {2}\}|^const (?:zh|chinese)\b.*\{\n[^]*?^\}/gm) ?? [];
      return [...tables.flatMap(textsIn), ...textsIn(source).filter((text) => /\p{Script=Han}/u.test(text))];
    });
    expect(chinese.flatMap(englishSentences)).toEqual([]);
    expect(englishSentences('第 3 行：is no code')).toHaveLength(1);
  });
});
