// To record a built checkout: node test/released/interface.ts FOLDER > test/released/RELEASE/interface.txt
// Node runs this file without a compiler, so it imports no other source file.
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

/**
 * The names on which programs rely, besides those of the HTTP API, such as `command sale list --limit`. Other tests
 * keep the generated pages and the list of metrics in line with the code.
 * @param root the folder of a checkout
 * @param client the modules of its client, by their entry
 */
export function interfaceOf(root: string, client: Readonly<Record<string, object>>): string[] {
  const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');
  const metrics = read(globSync('test/support/**/exposed-metrics.json', { cwd: root })[0]!);
  const element = sectionsOf(read('docs/build/storefront.md'), '##').get('A sale in your own page')!;
  const names = [
    ...commandsOf(read('docs/reference/cli.md')).map((name) => `command ${name}`),
    ...firstColumn(read('docs/reference/settings.md')).map((name) => `setting ${name}`),
    ...metrics.match(/floodgate_\w+/g)!.map((name) => `metric ${name}`),
    ...firstColumn(element).map((name) => `element ${name}`),
    ...Object.entries(client).flatMap(([entry, all]) => Object.keys(all).map((name) => `client ${entry} ${name}`)),
  ];
  return [...new Set(names)].sort();
}

function commandsOf(page: string): string[] {
  const parts = sectionsOf(page, '##');
  const flagsIn = (text: string): string[] => text.match(/(?<=^- `(?:-\w, )?)--[\w-]+/gm) ?? [];
  return [
    ...flagsIn(parts.get('Options of all commands')!),
    ...[...sectionsOf(parts.get('Commands')!, '###')].flatMap(([name, text]) => [
      name,
      ...flagsIn(text).map((flag) => `${name} ${flag}`),
    ]),
  ];
}

/** The text below each heading of a level. */
function sectionsOf(page: string, level: string): Map<string, string> {
  const sections = page.split(`\n${level} `).slice(1);
  return new Map(sections.map((text) => [text.slice(0, text.indexOf('\n')), text]));
}

/** The code in the first column of a page's tables. */
function firstColumn(page: string): string[] {
  const cells = page.match(/^\| `[^|]+/gm) ?? [];
  return cells.flatMap((cell) => [...cell.matchAll(/`([^`]+)`/g)].map((match) => match[1]!));
}

if (import.meta.main) {
  const root = path.resolve(process.argv[2] ?? '.');
  const folder = path.join(root, 'libs/client');
  const { exports } = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8')) as {
    exports: Record<string, string | { default: string }>;
  };
  const client: Record<string, object> = {};
  for (const [entry, files] of Object.entries(exports))
    if (typeof files !== 'string') client[entry] = await import(pathToFileURL(path.join(folder, files.default)).href);
  console.log(interfaceOf(root, client).join('\n'));
}
