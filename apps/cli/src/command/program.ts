import { floodgateVersion } from '@floodgate/contracts';
import { CommanderError, Command as Commander, Help, Option as CommanderOption } from 'commander';
import { commands, groups } from '../commands.js';
import { exitCodes } from '../exit-codes.js';
import { Failure } from '../failure.js';
import type { Command } from './command.js';
import { helpTopics } from './help-topics.js';
import { integer } from './options.js';
import { roleText } from './roles.js';

/** A parsed command line. */
export interface Invocation {
  readonly command: Command;
  readonly args: readonly string[];
  readonly options: Readonly<Record<string, unknown>>;
}

interface Writers {
  out: (text: string) => void;
  err: (text: string) => void;
}

/** The usual time-out of a response. It is long because the audit of a large sale reads all its orders. */
const responseSeconds = 60;
const helpColumns = 80;
const helpFooter = [
  ...Object.entries(helpTopics).map(
    ([title, paragraphs]) => `\n${title}:\n${new Help().boxWrap(paragraphs.join('\n\n'), helpColumns)}`,
  ),
  '\nExit codes:',
  ...Object.values(exitCodes).map(({ code, meaning }) => `  ${String(code).padStart(3)}  ${meaning}`),
].join('\n');

/**
 * Parses a command line. Returns null after help or version was printed.
 * @throws Failure usage, after the reason has been printed
 */
export async function readCommandLine(argv: readonly string[], writers: Writers): Promise<Invocation | null> {
  let invocation: Invocation | null = null;
  const program = makeProgram(writers, (found) => {
    invocation = found;
  });
  try {
    await program.parseAsync([...argv], { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode === 0) return null;
    throw new Failure(
      'usage',
      error.code === 'commander.help' ? 'say what to do' : error.message.replace(/^error: /, ''),
    );
  }
  return invocation;
}

/** The complete tree of commands. Completion uses it too. */
export function makeProgram(writers: Writers, found: (invocation: Invocation) => void = () => undefined): Commander {
  const program = new Commander('floodgate')
    .description('Run a platform on this machine, or look at a running one and act on it, as an operator.')
    .exitOverride()
    // The caller prints the reason, once.
    .configureOutput({ writeOut: writers.out, writeErr: writers.err, outputError: () => undefined })
    .configureHelp({ showGlobalOptions: true })
    .helpCommand(false)
    .option('--url <url>', 'the address of the gateway, instead of FLOODGATE_URL')
    .option(
      '--token-file <file>',
      'the file with the token, or - for the standard input; instead of FLOODGATE_TOKEN or FLOODGATE_TOKEN_FILE',
    )
    .option('--allow-http', 'send the token over plain HTTP to another machine too')
    .addOption(
      new CommanderOption('--timeout <seconds>', 'how long an answer may take')
        .argParser(integer('--timeout', 1, 3_600))
        .default(responseSeconds),
    )
    .option('--json', 'print JSON for programs')
    .option('-y, --yes', 'do not ask for confirmation; a dry run never asks')
    .version(floodgateVersion, '--version', 'print the version of this command')
    .addHelpText('after', helpFooter);
  for (const row of commands) {
    const [first = '', second] = row.name.split(' ');
    add(second === undefined ? program : groupOf(program, first), second ?? first, row, found);
  }
  return program;
}

function groupOf(program: Commander, name: string): Commander {
  const known = program.commands.find((group) => group.name() === name);
  const about = groups[name] ?? '';
  return known ?? program.command(name).description(about).helpCommand(false);
}

function add(parent: Commander, name: string, row: Command, found: (invocation: Invocation) => void): void {
  const command = parent
    .command(name)
    .summary(row.about)
    .description([row.about, ...(row.details ?? [])].join('\n\n'));
  const roles = roleText(row);
  if (roles) command.addHelpText('after', `\nNeeds the role ${roles}`);
  for (const { name, about, optional } of row.parameters ?? [])
    command.argument(optional ? `[${name}]` : `<${name}>`, about);
  for (const { flags, about, required, choices, parse, default: byDefault } of row.options ?? []) {
    const option = new CommanderOption(flags, about).makeOptionMandatory(required ?? false);
    if (choices) option.choices(choices);
    if (parse) option.argParser(parse);
    if (byDefault !== undefined) option.default(byDefault);
    command.addOption(option);
  }
  command.action(() => found({ command: row, args: command.args, options: command.optsWithGlobals() }));
}
