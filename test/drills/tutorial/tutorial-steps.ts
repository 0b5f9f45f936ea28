import { readFileSync } from 'node:fs';
import path from 'node:path';
import { repositoryRoot } from '../../../tools/local-platform/src/config.js';

/** What the tutorial tells its reader. Its prose has the names of the console's buttons and fields in bold, and nothing else. */
export type Step =
  /** A block `sh`, and the block `text` with lines that it prints. */
  | { kind: 'run'; commands: string; prints: string[] }
  /** `**Name**`, with a value in backticks if it is a field. */
  | { kind: 'use'; name: string; value: string | null }
  /** A sentence in quotation marks, which the console shows. */
  | { kind: 'read'; text: string }
  | { kind: 'open-order' };

const anyStep =
  /^```sh\n(?<commands>[^]*?)^```$(?:\n\n```text\n(?<prints>[^]*?)\n```$)?|\*\*(?<name>.+?)\*\*(?: `(?<value>.+?)`)?|“(?<text>.+?)”|the only order|唯一的订单/gm;

/** The steps of a page, in its sequence. */
export function stepsOf(page: string): Step[] {
  return [...readFileSync(path.join(repositoryRoot(), page), 'utf8').matchAll(anyStep)].map(({ groups }): Step => {
    const { commands, prints, name, value = null, text } = groups!;
    if (commands) return { kind: 'run', commands, prints: prints?.split('\n') ?? [] };
    if (name) return { kind: 'use', name, value };
    return text ? { kind: 'read', text } : { kind: 'open-order' };
  });
}
