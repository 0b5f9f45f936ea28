import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** A file of this repository. `path` is relative to its root, with slashes. */
export interface SourceFile {
  path: string;
  text: string;
}

export const root = path.resolve(import.meta.dirname, '../..');
const generated = new Set(['node_modules', 'dist', '.nx', '.floodgate', '.git', 'coverage']);

/** The matching files of the repository, without installed packages and build output. */
export function files(pattern: string): SourceFile[] {
  return globSync(pattern, { cwd: root, exclude: (name) => generated.has(path.basename(name)) })
    .map((name) => ({ path: name.split(path.sep).join('/'), text: readFileSync(path.join(root, name), 'utf8') }))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** Whether a file is a test or a test helper. */
export const isTest = (file: SourceFile): boolean =>
  /\.(spec|int-spec|e2e-spec|drill-spec)\.ts$|^test\/|\/(support|testing)\//.test(file.path);

/** The text without comments. Line numbers stay the same. */
export const withoutComments = once((file): string => {
  return file.text.replaceAll(/\/\*[^]*?\*\/|(?<=^|[\s;,{}()])\/\/.*$/gm, (comment) =>
    comment.replaceAll(/[^\n]/g, ''),
  );
});

/** All matches of the pattern's first group outside comments. */
export function findAll(sources: readonly SourceFile[], pattern: RegExp): { path: string; found: string }[] {
  return sources.flatMap((file) =>
    [...withoutComments(file).matchAll(pattern)].map((match) => ({ path: file.path, found: match[1]! })),
  );
}

export const exists = (name: string): boolean => globSync(name, { cwd: root }).length > 0;

/** Caches a result per file, because several rules need it. */
export function once<T>(compute: (file: SourceFile) => T): (file: SourceFile) => T {
  const known = new WeakMap<SourceFile, T>();
  return (file) => {
    if (!known.has(file)) known.set(file, compute(file));
    return known.get(file) as T;
  };
}
