import type { CommandContext } from './command.js';
import { runOperatorCommand } from './operator-command.js';

const usage = 'npm run payments -- reconcile [--provider NAME] [--day YYYY-MM-DD] [--json]';

interface PaymentsArguments {
  provider: string;
  day: string | null;
  json: boolean;
}

/** Compares the payments in a provider's records with those of the running platform. Exit code 0: equal, 1: different, 2: unknown. */
export async function paymentsCommand({ args, ...context }: CommandContext): Promise<number> {
  const { provider, day, json } = readArguments(args);
  const { ending, failed } = await runOperatorCommand(
    [
      ...['payments', 'reconcile', '--provider', provider],
      ...(day === null ? [] : ['--day', day]),
      ...(json ? ['--json'] : []),
    ],
    context,
  );
  if (failed || ending === 'unknown') return 2;
  return ending === 'done' ? 0 : 1;
}

/** @throws a one-sentence error with the usage */
export function readArguments(args: readonly string[]): PaymentsArguments {
  const [verb, ...rest] = args;
  if (verb !== 'reconcile') throw new Error(`missing or unknown command. Usage: ${usage}`);
  const options: PaymentsArguments = { provider: 'sandbox', day: null, json: false };
  for (let at = 0; at < rest.length; at++) {
    const [name = '', inline] = rest[at]!.split('=', 2);
    const value = () => inline ?? rest[++at] ?? '';
    if (name === '--json' && inline === undefined) options.json = true;
    else if (name === '--provider') options.provider = value();
    else if (name === '--day') options.day = value();
    else throw new Error(`unknown option ${rest[at]}. Usage: ${usage}`);
  }
  if (options.provider === '') throw new Error(`which provider? ${usage}`);
  if (options.day !== null && !isDay(options.day))
    throw new Error(`--day needs a date such as 2026-11-11, but got ${options.day || 'nothing'}. Usage: ${usage}`);
  return options;
}

const isDay = (text: string): boolean =>
  /^\d{4}-\d{2}-\d{2}$/.test(text) &&
  !Number.isNaN(Date.parse(`${text}T00:00:00Z`)) &&
  new Date(`${text}T00:00:00Z`).toISOString().startsWith(text);
