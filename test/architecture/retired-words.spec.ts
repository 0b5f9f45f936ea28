import { describe, expect, it } from '@jest/globals';
import { keptFields, keptNames } from './kept-names.js';
import {
  ambiguousTypes,
  fileRoles,
  isChecked,
  releasedFieldFiles,
  replacementFor,
  retiredNames,
  rolesOf,
} from './retired-words.js';
import { files, withoutComments } from './source.js';

const code = files('{apps,libs,tools,test,deploy/server}/**/*.{ts,tsx,mjs}');
const checked = code.filter(isChecked);

describe('identifiers', () => {
  const released = new Set(
    files(releasedFieldFiles).flatMap((file) => withoutComments(file).match(/\w+(?=\??:)/g) ?? []),
  );
  const found = checked.flatMap((file) => retiredNames(file).map((use) => ({ ...use, path: file.path })));

  it('have no retired word', () => {
    const others = found.filter(({ path, name, isField }) =>
      isField
        ? !released.has(name) && !keptFields.includes(name)
        : !keptNames[name]?.some((folder) => path.startsWith(folder)),
    );
    expect(others.map(({ path, name, use }) => `${path}: ${name}; use ${use}`)).toEqual([]);
  });

  it('are listed as kept only while they exist', () => {
    const names = new Set(found.map(({ name }) => name));
    expect([...keptFields, ...Object.keys(keptNames)].filter((name) => !names.has(name))).toEqual([]);
  });

  it('of exported types say which meaning of a word they have', () => {
    expect(checked.flatMap((file) => ambiguousTypes(file).map((name) => `${file.path}: ${name}`))).toEqual([]);
  });

  it('are found in declarations, but not in strings, comments or other words', () => {
    const text = "export type Entry = { wishId: 1 }; const { rid, a: theBoard } = grid('ask', task); // desk";
    const file = { path: 'apps/order/src/a.ts', text };
    expect(retiredNames(file)).toEqual([
      { name: 'wishId', isField: true, use: 'waitlist entry' },
      { name: 'theBoard', isField: false, use: 'sale cache or stock update' },
    ]);
    expect(ambiguousTypes(file)).toEqual(['Entry']);
  });
});

describe('files and folders', () => {
  it('have no retired word', () => {
    expect(checked.map(({ path }) => path).filter((path) => replacementFor(path, path))).toEqual([]);
    expect(replacementFor('apps/order/src/wish/a.ts', '')).toBe('waitlist entry');
  });

  it('have one of at most 15 roles, or none', () => {
    const hasOtherRole = (path: string): boolean =>
      rolesOf(path).some((role, at) => at > 0 || !fileRoles.includes(role));
    expect(fileRoles.length).toBeLessThanOrEqual(15);
    expect(code.map(({ path }) => path).filter(hasOtherRole)).toEqual([]);
    expect(['a/b.store.int-spec.ts', 'a/b.desk.ts', 'a/b.c.store.ts'].map(hasOtherRole)).toEqual([false, true, true]);
  });
});
