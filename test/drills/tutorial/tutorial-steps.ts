import { readFileSync } from 'node:fs';
import path from 'node:path';
import { repositoryRoot } from '../../../tools/local-platform/src/config.js';

/** What the tutorial tells its reader. Its prose has the names of buttons, tabs and fields in bold, and nothing else. */
export type Step =
  /** A block `sh`, and the block `text` with lines that it prints. */
  | { kind: 'run'; commands: string; prints: string[] }
  /** `**Name**`, with a value in backticks if it is a field. */
  | { kind: 'use'; name: string; value: string | null }
  /** `**Name**` of a time field, with the minutes from now. */
  | { kind: 'schedule'; name: string; minutes: number }
  /** Text in quotation marks, which the page shows. */
  | { kind: 'read'; text: string }
  /** One of the phrases below. */
  | { kind: 'open'; what: Place };

/** How each language refers to things that have no fixed label. */
const phrases = {
  order: ['open the newest order', '打开最新的订单'],
  storefront: ["open the sale's link", '打开活动链接'],
  console: ['Back in the console', '回到管理后台'],
  account: ['the account menu', '账号菜单'],
};
export type Place = keyof typeof phrases;
const places = Object.keys(phrases) as Place[];

const anyStep = new RegExp(
  [
    /^```sh\n(?<commands>[^]*?)^```$(?:\n\n```text\n(?<prints>[^]*?)\n```$)?/.source,
    /\*\*(?<name>.+?)\*\*(?: `(?<value>.+?)`|(?: to|设在) (?<minutes>\d+) (?:minutes from now|分钟后))?/.source,
    /“(?<text>.+?)”/.source,
    ...Object.values(phrases).flat(),
  ].join('|'),
  'gm',
);

/** The steps of a page, in its sequence. */
export function stepsOf(page: string): Step[] {
  return [...readFileSync(path.join(repositoryRoot(), page), 'utf8').matchAll(anyStep)].map((match): Step => {
    const { commands, prints, name, value = null, minutes, text } = match.groups!;
    if (commands) return { kind: 'run', commands, prints: prints?.split('\n') ?? [] };
    if (name) return minutes ? { kind: 'schedule', name, minutes: Number(minutes) } : { kind: 'use', name, value };
    if (text) return { kind: 'read', text };
    return { kind: 'open', what: places.find((place) => phrases[place].includes(match[0]))! };
  });
}
