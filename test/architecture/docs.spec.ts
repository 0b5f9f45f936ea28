import { describe, expect, it } from '@jest/globals';
import path from 'node:path';
import { switches } from '@floodgate/contracts';
import { pages } from './manual/markdown.js';
import { files, isTest } from './source.js';

/**
 * Finds the tests that a page names as `[file](path): "part of its name", "part of another name"`. The path is relative to the
 * page.
 */
const namedTests = (page: string, text: string): [file: string, name: string][] =>
  [...text.matchAll(/\]\(([^)\s]+spec\.ts)\): ((?:"[^"]+"(?:, )?)+)/g)].flatMap((match) =>
    [...match[2]!.matchAll(/"([^"]+)"/g)].map((name): [string, string] => [
      path.posix.join(path.posix.dirname(page), match[1]!),
      name[1]!,
    ]),
  );
const missingTests = (page: string, text: string): string[] =>
  namedTests(page, text)
    .filter(([file, name]) => !files(file)[0]?.text.includes(name))
    .map(([file, name]) => `${file}: ${name}`);

describe('tests that are named in pages', () => {
  it('exist', () => expect(pages.flatMap((page) => missingTests(page.path, page.text))).toEqual([]));
});

describe('docs/operate/operations.md', () => {
  const { text } = files('docs/operate/operations.md')[0]!;
  const rows = section(text, '## Degraded modes')
    .filter((line) => line.startsWith('|'))
    .slice(2);

  it('names a test for every degraded mode', () => {
    expect(rows.length).toBeGreaterThan(0);
    expect(rows.filter((row) => namedTests('docs/operate/operations.md', row).length === 0)).toEqual([]);
  });

  it('lists every switch that turns something off', () => {
    const off = Object.entries(switches)
      .filter(([, { type }]) => type === 'boolean')
      .map(([name]) => name);
    expect(off.filter((name) => !rows.some((row) => row.includes(`\`${name}\``)))).toEqual([]);
  });
});

it('docs/start/troubleshooting.md quotes only messages that the commands print', () => {
  const { text } = files('docs/start/troubleshooting.md')[0]!;
  const quotes = ['## Installing', '## Starting', '## Existing data']
    .flatMap((heading) => section(text, heading))
    .filter((line) => line.startsWith('| `'))
    .flatMap((row) => [...row.split('|')[1]!.matchAll(/`([^`]+)`/g)].map((match) => match[1]!));
  const code = files('tools/{*.mjs,{commands,local-platform}/src/**/*.ts}').filter((file) => !isTest(file));
  expect(quotes.length).toBeGreaterThan(0);
  expect(quotes.filter((quote) => !code.some((file) => file.text.includes(quote)))).toEqual([]);
});

/** The lines of one section, up to the next heading of its level. */
function section(text: string, heading: string): string[] {
  const lines = text.split('\n');
  const start = lines.indexOf(heading) + 1;
  const end = lines.findIndex((line, index) => index >= start && line.startsWith('## '));
  return lines.slice(start, end === -1 ? undefined : end);
}
