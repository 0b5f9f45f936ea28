import type { CommandContext } from './command.js';
import { runOperatorCommand } from './operator-command.js';

const usage = 'npm run reconcile -- SALE_ID [--list | --fix [--reason TEXT]] [--json]';
/** Long, because a comparison reads every order of a sale, and a repair compares again until its effect is visible. */
const respondWithinSeconds = 70;

/** The arguments of `npm run reconcile`. `reason` null: change nothing. */
export interface ReconcileArguments {
  saleId: string;
  reason: string | null;
  json: boolean;
}

/**
 * Compares Redis with Postgres for one sale of the running platform. Exit code 0: equal, or repaired; 1: differences are left; 2:
 * unknown, or wrong arguments.
 */
export async function reconcileCommand({ args, ...context }: CommandContext): Promise<number> {
  try {
    const { saleId, reason, json } = readArguments(args);
    const { ending, failed } = await runOperatorCommand(
      [
        ...['reconcile', saleId, '--timeout', String(respondWithinSeconds)],
        ...(reason === null ? [] : ['--fix', '--reason', reason]),
        ...(json ? ['--json'] : []),
      ],
      context,
    );
    if (failed) return 2;
    return ending === 'done' ? 0 : 1;
  } catch (error) {
    context.note(`unknown: ${error instanceof Error ? error.message : String(error)}`);
    return 2;
  }
}

/** @throws a one-sentence error with the usage */
export function readArguments(args: readonly string[]): ReconcileArguments {
  const seen = new Set<string>();
  let saleId = '';
  let reason = 'npm run reconcile --fix';
  for (let at = 0; at < args.length; at++) {
    const [name = '', inline] = args[at]!.split(/=(.*)/s, 2);
    const what = name.startsWith('-') ? name : 'a sale';
    if (seen.has(what)) throw new Error(`${what} stands there twice: ${usage}`);
    seen.add(what);
    if (what === 'a sale') saleId = args[at]!;
    else if (name === '--reason') reason = inline ?? args[++at] ?? '';
    else if (!['--list', '--fix', '--json'].includes(name) || inline !== undefined)
      throw new Error(`unknown option ${args[at]}. Usage: ${usage}`);
  }
  if (saleId === '') throw new Error(`which sale? ${usage}`);
  const fix = seen.has('--fix');
  if (fix && seen.has('--list')) throw new Error(`either --list or --fix: ${usage}`);
  if (seen.has('--reason') && (!fix || reason === ''))
    throw new Error(`--reason TEXT says why something is mended: ${usage}`);
  return { saleId, reason: fix ? reason : null, json: seen.has('--json') };
}
