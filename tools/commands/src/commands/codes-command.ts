import { loadCliConfig, type CliConfig } from '@floodgate/cli/config.js';
import { Ownership } from '@floodgate/local-platform/supervisor/ownership.js';
import { floodgateDir } from '@floodgate/local-platform/supervisor/clone-platform.js';
import { CodeDrill } from '../codes/drill.js';
import { makeCodes } from '../codes/make-codes.js';
import type { CommandContext } from './command.js';
import { cloneConfig, runningPlatform, runOperatorCommand } from './operator-command.js';

const usage =
  'npm run codes -- import SALE_ID ITEM_ID FILE [--url URL --token-file FILE] | generate COUNT FILE | drill ORDERS [--wipe-redis]';

/** The arguments of `npm run codes`. */
type CodesArguments =
  | { verb: 'import'; argv: readonly string[] }
  | { verb: 'generate'; count: number; file: string }
  | { verb: 'drill'; orders: number; wipeRedis: boolean };

/**
 * Imports redemption codes as `floodgate codes import` does, generates a file of codes, or runs a drill that sells all
 * codes (with `--wipe-redis`, Redis loses its data half-way). Exit code 0: no invalid code, or the drill's result is as expected.
 */
export async function codesCommand(context: CommandContext): Promise<number> {
  const options = readArguments(context.args);
  if (options.verb === 'import') {
    const { ending } = await runOperatorCommand(options.argv, context, configFor(options.argv));
    return ending === 'done' ? 0 : 1;
  }
  if (options.verb === 'drill') return drill(options, context.note);
  await makeCodes(options.count, options.file);
  context.note(`${options.count} codes in ${options.file}`);
  return 0;
}

/**
 * Selects the gateway: the one of the option `--url`, otherwise the running platform of this clone, otherwise the one that the
 * environment names.
 */
function configFor(argv: readonly string[]): CliConfig {
  const given = { ...loadCliConfig(), local: null };
  if (argv.some((word) => /^--url(?:=|$)/.test(word))) return given;
  return given.url === undefined || new Ownership(floodgateDir()).current() ? cloneConfig() : given;
}

/** @throws a one-sentence error with the usage */
function readArguments(args: readonly string[]): CodesArguments {
  const [verb, first = '', second = '', third = '', ...rest] = args;
  const number = (text: string): number => (/^[1-9]\d{0,8}$/.test(text) ? Number(text) : NaN);
  // The options are those of the operator's command, which checks them.
  if (verb === 'import' && third !== '' && (rest.length === 0 || rest[0]!.startsWith('--')))
    return { verb, argv: ['codes', ...args] };
  if (verb === 'generate' && number(first) > 0 && second !== '' && third === '')
    return { verb, count: number(first), file: second };
  if (verb === 'drill' && number(first) > 0 && (second === '' || second === '--wipe-redis') && third === '')
    return { verb, orders: number(first), wipeRedis: second !== '' };
  throw new Error(`missing or unknown command. Usage: ${usage}`);
}

async function drill(plan: Extract<CodesArguments, { verb: 'drill' }>, note: (line: string) => void): Promise<number> {
  const result = await new CodeDrill(runningPlatform(), note).play(plan);
  for (const finding of result.findings) note(finding);
  note(
    `${result.orders} paid orders: ${result.fulfilled} have a code, ${result.twice} codes shown twice, ${result.payments.refunded} refunded`,
  );
  note(`verdict: ${result.verdict}`);
  const right = result.verdict === 'clean' && result.fulfilled === plan.orders && result.twice + result.invented === 0;
  return right ? 0 : 1;
}
