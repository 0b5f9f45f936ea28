import type { Command, Result, Screen, Session } from './command/command.js';
import { readCommandLine, type Invocation } from './command/program.js';
import type { CliConfig } from './config.js';
import { exitCodes, type Ending } from './exit-codes.js';
import { Failure, usageFailure } from './failure.js';
import { readConnection, readGatewayUrl } from './gateway/connection.js';
import { Gateway } from './gateway/gateway.client.js';
import { jsonText, plainText } from './output/plain-text.js';
import { SavedLogins } from './staff/saved-logins.js';

/** Input, output and settings of a run. */
export interface Environment {
  readonly config: CliConfig;
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Width of the terminal, or null if `out` is not one. */
  readonly columns: number | null;
  /** Asks a yes-or-no question. Null without a terminal. */
  readonly ask: ((question: string) => Promise<boolean>) | null;
  /** Absent: there is no input. */
  readonly prompt?: Session['prompt'];
  readonly stop: AbortSignal;
}

/** How a run ended. */
export interface Outcome {
  readonly ending: Ending;
  /** What the command found; undefined if it failed. */
  readonly value?: unknown;
  /** True if the command failed, so that `ending` is not the result of a check. */
  readonly failed: boolean;
}

/** Runs a command line and returns the exit code. Never throws, and never prints the caller's token. */
export async function runCli(argv: readonly string[], environment: Environment): Promise<number> {
  return exitCodes[(await runCommand(argv, environment)).ending].code;
}

/** As {@link runCli}, for callers with exit codes of their own. */
export async function runCommand(argv: readonly string[], environment: Environment): Promise<Outcome> {
  const json = argv.includes('--json');
  try {
    const invocation = await readCommandLine(argv, environment);
    if (invocation === null) return { ending: 'done', failed: false };
    const result = await run(invocation, environment);
    if (result.value !== undefined)
      environment.out(json ? jsonText(result.value) : result.lines.map((line) => `${line}\n`).join(''));
    return { ending: result.ending ?? 'done', value: result.value, failed: false };
  } catch (error) {
    return { ending: printFailure(error, json, environment), failed: true };
  }
}

async function run({ command, args, options }: Invocation, environment: Environment): Promise<Result> {
  const isConfirmed = options['yes'] === true || options['dryRun'] === true;
  if (command.confirm && !isConfirmed) await confirm(command.confirm(args), environment);
  const isOffline = command.offline ?? (command.offlineWith !== undefined && command.offlineWith in options);
  const gateway =
    isOffline || command.withoutToken
      ? (unused('gateway') as Gateway)
      : await connect(command, args, options, environment);
  const session = command.withoutToken ? sessionOf(options, environment) : (unused('session') as Session);
  const screen: Screen = { print: environment.out, columns: environment.columns };
  return command.run({
    args,
    options,
    gateway,
    session,
    json: options['json'] === true,
    stop: environment.stop,
    screen,
  });
}

async function connect(
  { asMerchantOfSale }: Command,
  args: readonly string[],
  options: Invocation['options'],
  { config, stop }: Environment,
): Promise<Gateway> {
  const gateway = new Gateway(readConnection(options, config), (options['timeout'] as number) * 1_000, stop);
  return asMerchantOfSale ? gateway.asMerchantOf(args[0] ?? '') : gateway;
}

const sessionOf = (options: Invocation['options'], { config, prompt }: Environment): Session => ({
  url: readGatewayUrl(options, config),
  timeoutMs: (options['timeout'] as number) * 1_000,
  logins: new SavedLogins(config.loginsFile),
  prompt: prompt ?? (() => Promise.resolve(null)),
});

async function confirm(question: string, { ask }: Environment): Promise<void> {
  if (!ask) throw usageFailure(`${plainText(question)} Not running interactively: add --yes to confirm`);
  if (!(await ask(plainText(question)))) throw usageFailure('cancelled; nothing was changed');
}

function printFailure(error: unknown, json: boolean, { err }: Environment): Ending {
  const failure =
    error instanceof Failure
      ? error
      : new Failure('unknown', `unexpected error: ${error instanceof Error ? error.message : String(error)}`);
  const { ending } = failure;
  if (json) err(jsonText({ error: { ending, message: failure.message, ...(failure.problem ?? {}) } }));
  else
    err(
      `floodgate: ${plainText(failure.message)}${failure.problem?.requestId ? ` (request ${plainText(failure.problem.requestId)})` : ''}\n`,
    );
  return ending;
}

/** Stands for what a command has declared that it does not need. Using it is a bug. */
const unused = (what: string): object =>
  new Proxy(
    {},
    {
      get: (_, name) => {
        throw new Error(`this command has no ${what}, but asks it for ${String(name)}`);
      },
    },
  );
