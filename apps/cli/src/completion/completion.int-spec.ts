import { execFileSync } from 'node:child_process';
import { describe, expect, it } from '@jest/globals';
import { switchNames } from '@floodgate/contracts';
import { commands } from '../commands.js';
import { makeProgram } from '../command/program.js';
import { completionScript, shells } from './completion-script.js';

/** Bash's suggestions for the last word of each line. One bash for all, because it takes long to start. */
function suggestions(lines: readonly string[][]): string[][] {
  const requests = lines.map((words) => {
    const line = ['floodgate', ...words].map((word) => `'${word}'`).join(' ');
    return `COMP_WORDS=(${line}); COMP_CWORD=${words.length}; COMPREPLY=(); _floodgate; echo "\${COMPREPLY[*]}"`;
  });
  const script = [completionScript('bash', commands), ...requests].join('\n');
  const responses = execFileSync('bash', ['-s'], { input: script, encoding: 'utf8' })
    .split('\n')
    .slice(0, lines.length);
  return responses.map((response) => response.split(' ').filter(Boolean));
}

describe('completion in a real bash', () => {
  it('suggests each word of each command', () => {
    const lines = commands.flatMap(({ name }) =>
      name.split(' ').map((word, index, words) => ({ word, typed: [...words.slice(0, index), word.slice(0, 2)] })),
    );
    const found = suggestions(lines.map(({ typed }) => typed));
    expect(lines.filter(({ word }, at) => !found[at]!.includes(word))).toEqual([]);
    expect(lines.length).toBeGreaterThan(commands.length);
  });

  it.each([
    ['only what begins so', ['sale', 'li'], ['list']],
    ['a command after options and their values', ['--url', 'https://x.example', '--json', 'sale', 'sh'], ['show']],
    ['the names of switches', ['switches', 'set', 'entry-'], switchNames.filter((one) => one.startsWith('entry-'))],
    ['the values of an option', ['dead-letters', 'list', '--state', 'w'], ['waiting']],
    ['the values of the same option of another command', ['orders', 'list', '--state', 'REF'], ['REFUNDING']],
    ['options of a command', ['dead-letters', 'replay', 'x', '--d'], ['--dry-run']],
    ['nothing after a complete command', ['switches', 'set', 'streams.enabled', ''], []],
    ['nothing for a number', ['sale', 'list', '--limit', ''], []],
    ['nothing for an id', ['sale', 'show', ''], []],
  ])('suggests %s', (_what, words, expected) => {
    expect(suggestions([words])).toEqual([expected]);
  });

  it.each(shells)('has all options for %s', (shell) => {
    const script = completionScript(shell, commands);
    const flagsOf = (program: ReturnType<typeof makeProgram>): string[] => [
      ...program.options.map(({ long }) => long!),
      ...program.commands.flatMap((one) => flagsOf(one)),
    ];
    for (const flag of flagsOf(makeProgram({ out: () => undefined, err: () => undefined })))
      expect(script).toContain(flag);
  });
});
