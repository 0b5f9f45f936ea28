import { describe, expect, it } from '@jest/globals';
import { switches } from '@floodgate/contracts';
import { files, isTest } from './source.js';

describe('docs/operate/operations.md', () => {
  const { text } = files('docs/operate/operations.md')[0]!;
  const rows = section(text, '## Degraded modes')
    .filter((line) => line.startsWith('|'))
    .slice(2);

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
