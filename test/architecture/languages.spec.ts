import path from 'node:path';
import { addTexts, englishTexts, type TextsIn } from '@floodgate/client';
import { beforeAll, expect, it } from '@jest/globals';
import { languageFiles } from '../../libs/client/src/languages/list.js';
import { files, findAll, isTest, root } from './source.js';

type Group = Record<string, unknown>;
const load = (file: string): Promise<Group> => import(path.join(root, file));
const isGroup = (texts: unknown): texts is Group => typeof texts === 'object' && !Array.isArray(texts);
const isTable = (value: unknown): value is TextsIn<Group> => typeof value === 'function' && 'section' in value;

const code = files('{apps,libs}/*/src/**/*.{ts,tsx}').filter((file) => !isTest(file));
/** Each call that makes a table for buyers. */
const calls = findAll(code, /\b(?:buyerTextsOf|textTable|splitTextTable)(?:<.*>)?\(\s*'(\w+)'/g);
const english = new Map<string, Group>();

beforeAll(async () => {
  addTexts({ en: englishTexts });
  for (const call of calls)
    for (const value of Object.values(await load(call.path))) {
      const table = typeof value === 'function' && 'table' in value ? value.table : value;
      if (isTable(table)) english.set(table.section, table('en'));
    }
});

const lacking = (texts: unknown, given: unknown, name: string): string[] => {
  if (given === undefined) return [name];
  return isGroup(texts) && isGroup(given)
    ? Object.keys(texts).flatMap((key) => lacking(texts[key], given[key], `${name}.${key}`))
    : [];
};

it('each table for buyers is exported, and has a section of its own', () => {
  expect(calls.map(({ found }) => found).sort()).toEqual([...english.keys()].sort());
});

it('only the sections of mails have names that pages leave out', () => {
  const misnamed = calls.filter(
    (call) => call.path.startsWith('apps/notification/') !== /^mails$|Mails$/.test(call.found),
  );
  expect(misnamed).toEqual([]);
});

it.each(files('libs/client/src/languages/!(list).ts').map((file) => file.path))(
  '%s has no text that no table reads',
  async (file) => {
    const sections = Object.entries(await load(file));
    expect(sections.flatMap(([section, given]) => lacking(given, english.get(section), section))).toEqual([]);
  },
);

it.each(Object.entries(languageFiles).filter(([, { isComplete }]) => isComplete))('%s lacks no text', async (tag) => {
  const given = await load(`libs/client/src/languages/${tag}.ts`);
  expect([...english].flatMap(([section, texts]) => lacking(texts, given[section], section))).toEqual([]);
});
