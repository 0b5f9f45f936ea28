import { describe, expect, it } from '@jest/globals';
import { makeProgram } from '../../../apps/cli/src/command/program.js';
import { commandHelp, helpLines } from '../../../tools/commands/src/command-help.js';
import { files } from '../source.js';
import { codeLines, pages } from './markdown.js';

const program = makeProgram({ out: () => undefined, err: () => undefined });
const scripts = scriptsOf('package.json');
/** `floodgate` passes these commands on to the tools of the repository. */
const platformCommands = ['start', 'up', 'down'];

/** Where a command begins: at the start of a line or after an operator of the shell, and after any variables. */
const start = String.raw`(?:^\s*(?:\$ )?|[|&;(]\s*|\b(?:do|then|npx|watch) )(?:\w+=\S* +)*`;
const npmCall = /\bnpm (?:run +([a-z][\w:-]*)|(start|test)\b)([^|&;#)]*)/g;
const cliCall = new RegExp(String.raw`${start}(?:node \S*)?floodgate(?:\.mjs)? +([^|&;#)]*)`, 'g');

it('commands in pages exist, with their flags', () => {
  expect(
    pages.flatMap(({ path, text }) => wrongCommands(text, ownScripts(path)).map((error) => `${path}: ${error}`)),
  ).toEqual([]);
});

describe('the help of the commands of this repository', () => {
  it('describes every script', () => {
    // npm itself calls `prepare`, and `infra` has no script.
    expect([...Object.keys(commandHelp), 'prepare'].toSorted()).toEqual([...scripts, 'infra'].toSorted());
  });

  it('is printed with each flag above its meaning', () => {
    const help = { call: 'npm run it', about: 'Does it.', options: { '--now': 'At once.' }, exitCodes: '0: done.' };
    expect(helpLines(help).join('\n')).toBe('npm run it: Does it.\n\n  --now\n      At once.\n\nExit code 0: done.');
  });

  it.each(['start', 'up', 'down', 'infra', 'walk', 'chaos', 'bench', 'audit', 'reconcile', 'payments', 'codes'])(
    'has the flags that the code of %s reads',
    (name) => {
      const { text } = files(`tools/commands/src/commands/${name}-command.ts`)[0]!;
      const parsed = [...text.matchAll(/([\w-]+)'?: (?:text\b|\{ type: '(?:string|boolean)')/g)];
      const inUsage = flagsIn(/const usage =\s+'(.*)'/.exec(text)?.[1] ?? '');
      const read = parsed.length > 0 ? parsed.map((match) => `--${match[1]!}`) : inUsage;
      // Only `up --detach` passes --supervise, to its own child.
      expect(new Set(flagsOf(name))).toEqual(new Set(read.filter((flag) => flag !== '--supervise')));
    },
  );
});

function scriptsOf(manifest: string): string[] {
  return files(manifest).flatMap(({ text }) => Object.keys((JSON.parse(text) as { scripts?: object }).scripts ?? {}));
}

/** The scripts that only the example beside this page has. */
function ownScripts(page: string): string[] {
  const folder = /^examples\/[^/]+/.exec(page)?.[0];
  return folder ? scriptsOf(`${folder}/package.json`).filter((name) => !scripts.includes(name)) : [];
}

function wrongCommands(text: string, own: readonly string[]): string[] {
  return codeLines(text)
    .map((line) => line.replaceAll(/(?<!\$\()(?:"(?!\$\()[^"]*"|'[^']*')/g, 'TEXT').replaceAll('\\|', ' '))
    .flatMap((line) => [
      ...[...line.matchAll(npmCall)]
        .filter((call) => !own.includes(call[1]!))
        .flatMap((call) => wrongScript((call[1] ?? call[2])!, call[3]!)),
      ...[...line.matchAll(cliCall)].flatMap((call) => wrongCliCall(call[1]!)),
    ]);
}

function wrongScript(name: string, args: string): string[] {
  if (!scripts.includes(name)) return [`npm run ${name}: no such script`];
  const [forNpm = '', ...passed] = args.split(/ --(?= )/);
  if (flagsIn(forNpm).some((flag) => flag !== '--silent' && flag !== '-s'))
    return [`npm run ${name}: npm passes on flags only after --`];
  return unknownFlags(`npm run ${name}`, passed.join(' '), flagsOf(name));
}

function wrongCliCall(args: string): string[] {
  const withValue = program.options.filter(({ required }) => required).map(({ long }) => long);
  const words = args
    .trim()
    .split(/\s+/)
    .filter((word, index, all) => !word.startsWith('-') && !withValue.includes(all[index - 1]));
  if (platformCommands.includes(words[0] ?? ''))
    return unknownFlags(`floodgate ${words[0]!}`, args, flagsOf(words[0]!));
  let command = program;
  let name = 'floodgate';
  for (const word of words) {
    if (command.commands.length === 0) break;
    if (!/^[a-z][a-z-]*$/.test(word)) return []; // A placeholder, such as COMMAND.
    name += ` ${word}`;
    const next = command.commands.find((one) => one.name() === word);
    if (!next) return [`${name}: no such command`];
    command = next;
  }
  const known = [...program.options, ...command.options].flatMap(({ flags }) => flagsIn(flags));
  return unknownFlags(name, args, known);
}

function unknownFlags(name: string, args: string, known: readonly string[]): string[] {
  return flagsIn(args)
    .filter((flag) => ![...known, '--help', '-h'].includes(flag))
    .map((flag) => `${name}: no flag ${flag}`);
}

function flagsOf(script: string): string[] {
  return Object.keys(commandHelp[script]?.options ?? {}).flatMap(flagsIn);
}

function flagsIn(text: string): string[] {
  return text.match(/(?<=^|[\s[])--?[a-z][a-z\d-]*/g) ?? [];
}
