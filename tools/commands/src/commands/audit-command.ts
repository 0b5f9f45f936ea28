import { callersPath } from './arguments.js';
import type { CommandContext } from './command.js';
import { runOperatorCommand } from './operator-command.js';

const usage = 'npm run audit -- SALE_ID | export SALE_ID [--out DIR] | verify DIR [--earlier CERTIFICATE]';

/** The arguments of `npm run audit`. */
export type AuditArguments =
  | { verb: 'verdict'; saleId: string }
  | { verb: 'export'; saleId: string; out: string }
  | { verb: 'verify'; dir: string; earlier: string | null };

/**
 * Prints the verdict of one sale, exports its records with a certificate, or verifies such an export. Exit code 0: the verdict is
 * clean, or the export succeeded or is valid; 2: an export could not be read; otherwise 1.
 */
export async function auditCommand({ args, ...context }: CommandContext): Promise<number> {
  const options = readArguments(args);
  const { ending, value } = await runOperatorCommand(operatorArguments(options), context);
  if (options.verb === 'verdict' && value !== undefined)
    context.note(`verdict: ${(value as { verdict: string }).verdict}`);
  if (ending === 'done') return 0;
  return options.verb === 'verify' && ending === 'unknown' ? 2 : 1;
}

function operatorArguments(options: AuditArguments): string[] {
  if (options.verb === 'verdict') return ['audit', options.saleId];
  if (options.verb === 'export') return ['sale', 'export', options.saleId, '--out', callersPath(options.out)];
  const earlier = options.earlier === null ? [] : ['--earlier', callersPath(options.earlier)];
  return ['sale', 'verify', callersPath(options.dir), ...earlier];
}

/** @throws a one-sentence error with the usage */
export function readArguments(args: readonly string[]): AuditArguments {
  const [first = '', second = '', option = '', value = '', ...rest] = args;
  const isName = (text: string): boolean => text !== '' && !text.startsWith('-');
  const [name = '', inline] = option.split('=', 2);
  const optionValue = inline ?? value;
  const isOption = (expected: string): boolean =>
    option === '' ||
    (name === expected && isName(optionValue) && rest.length === 0 && (inline === undefined || value === ''));
  if (first === 'export' && isName(second) && isOption('--out'))
    return { verb: 'export', saleId: second, out: option === '' ? `audit-${second}` : optionValue };
  if (first === 'verify' && isName(second) && isOption('--earlier'))
    return { verb: 'verify', dir: second, earlier: option === '' ? null : optionValue };
  if (isName(first) && first !== 'export' && first !== 'verify' && second === '')
    return { verb: 'verdict', saleId: first };
  throw new Error(`missing or unknown command. Usage: ${usage}`);
}
