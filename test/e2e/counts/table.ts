import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import type { Call } from './stepper.js';

/** For each scene, how often each call was made. A call is written `kind · service · name`. */
export type Table = Record<string, Record<string, number>>;

const root = path.resolve(import.meta.dirname, '../../..');
const file = path.join(import.meta.dirname, 'counts.json');
const proposal = path.join(root, '.floodgate', 'counts.json');

export const readTable = (): Table => JSON.parse(readFileSync(file, 'utf8')) as Table;

/** Writes the counts of this run outside of the sources. @returns the command that makes them the table */
export function proposeTable(counted: Table): string {
  mkdirSync(path.dirname(proposal), { recursive: true, mode: 0o700 });
  writeFileSync(proposal, `${JSON.stringify(counted, null, 2)}\n`);
  return `cp ${path.relative(root, proposal)} ${path.relative(root, file)}`;
}

/** Counts equal calls, and all calls of each kind. */
export function countsOf(calls: readonly Call[]): Record<string, number> {
  const counts = { 'all sql': 0, 'all transactions': 0, 'all messages': 0, 'all redis': 0 };
  for (const { kind } of calls) counts[`all ${kind}`]++;
  const rows = calls.map(({ kind, service, name }) => `${kind} · ${service} · ${name}`).sort();
  return {
    ...counts,
    ...Object.fromEntries([...Map.groupBy(rows, (row) => row)].map(([row, all]) => [row, all.length])),
  };
}

/** One line for each count that differs from the table. */
export function differences(table: Table, counted: Table): string[] {
  return Object.keys({ ...table, ...counted }).flatMap((scene) =>
    Object.keys({ ...table[scene], ...counted[scene] }).flatMap((row) => {
      const before = table[scene]?.[row] ?? 0;
      const now = counted[scene]?.[row] ?? 0;
      const change = now > before ? `${now - before} more` : `${before - now} fewer`;
      return now === before ? [] : [`${scene}: ${change} of "${row}" (${before} in the table, now ${now})`];
    }),
  );
}
