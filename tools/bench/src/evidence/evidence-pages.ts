import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import type { Spread } from '../statistics.js';
import { evidencePlot } from './evidence-plot.js';
import { costsOf, rounded, type Evidence } from './evidence.js';

const storedFile = 'docs/understand/bench.json';
const subjects = ['floodgate', 'tutorial', 'tuned', 'floor'];
/** The sale for which the page on capacity calculates the cores. */
const example = { ordersPerSecond: 1_000, refusalsPerSecond: 20_000 };
const usPerSecond = 1_000_000;

/** The generated parts of hand-written pages, by page and by the name in their markers. */
type Parts = Readonly<Record<string, Readonly<Record<string, (evidence: Evidence) => string[]>>>>;

const parts: Parts = {
  'docs/understand/evidence.md': { figures, processes },
  'docs/operate/capacity.md': { cores, serial },
};

/** The files that show the evidence, with the text that they must have. Paths are relative to `root`. */
export function evidencePages(root: string): Record<string, string> {
  const read = (name: string): string => readFileSync(path.join(root, name), 'utf8');
  const pages = Object.fromEntries(Object.keys(parts).map((name) => [name, read(name)]));
  const costs = JSON.parse(read(storedFile)) as Evidence;
  for (const [name, ofPage] of Object.entries(parts))
    for (const [part, render] of Object.entries(ofPage)) pages[name] = withPart(pages[name]!, part, render(costs));
  return { ...pages, 'docs/understand/cpu-time.svg': evidencePlot(costs) };
}

/** Stores the evidence, and writes it into the manual. @returns the written files */
export function storeEvidence(root: string, evidence: Evidence): string[] {
  writeFileSync(path.join(root, storedFile), `${JSON.stringify(evidence, null, 2)}\n`);
  const pages = evidencePages(root);
  for (const [name, text] of Object.entries(pages)) writeFileSync(path.join(root, name), text);
  return [storedFile, ...Object.keys(pages)];
}

/** The formatter must not pad the tables, or the page would differ from what is generated. */
function withPart(page: string, part: string, lines: readonly string[]): string {
  const begin = `<!-- generated:${part} -->\n<!-- prettier-ignore-start -->`;
  const end = '<!-- prettier-ignore-end -->';
  const from = page.indexOf(begin);
  const to = page.indexOf(end, from);
  if (from === -1 || to === -1) throw new Error(`the page has no markers for the part "${part}"`);
  return [page.slice(0, from + begin.length), ...lines, '', page.slice(to)].join('\n');
}

function figures(evidence: Evidence): string[] {
  const { commit, command, machine, rounds, ordersPerSecond, rowP99Ms } = evidence;
  const rows = costsOf(evidence).map(({ operation, usBySubject }) => [
    operation,
    ...subjects.map((subject) => withRange(usBySubject[subject])),
  ]);
  return [
    `One run of \`${command}\` at commit \`${commit}\`, on ${machine.cpus} cores (${machine.model}, Node ${machine.node}) that also ran the load generator. Figures are medians of ${rounds} rounds, with their range. Every audit was clean.`,
    '',
    ...table(['CPU time, µs', ...subjects], rows),
    '',
    `At full load, Floodgate stored ${withRange(ordersPerSecond)} orders per second. The p99 from the reservation to the committed order was ${withRange(rowP99Ms)} ms.`,
  ];
}

function processes(evidence: Evidence): string[] {
  const costs = costsOf(evidence);
  const names = [...new Set(costs.flatMap(({ usByProcess }) => Object.keys(usByProcess)))];
  return table(
    ['CPU time, µs', ...costs.map(({ operation }) => operation)],
    names.map((name) => [name, ...costs.map(({ usByProcess }) => rounded(usByProcess[name] ?? 0))]),
  );
}

function cores({ costs }: Evidence): string[] {
  const { ordersPerSecond, refusalsPerSecond } = example;
  const coresOf = (usOf: (operation: 'accepted' | 'refused') => number): string =>
    ((ordersPerSecond * usOf('accepted') + refusalsPerSecond * usOf('refused')) / usPerSecond).toFixed(1);
  const all = coresOf((operation) => costs[operation]!.usBySubject['floodgate']!.median);
  const gateway = coresOf((operation) => costs[operation]!.usByProcess['gateway']!);
  return [
    `For example, ${rounded(ordersPerSecond)} orders and ${rounded(refusalsPerSecond)} refusals per second keep ${all} cores busy. The gateways need ${gateway} of them.`,
  ];
}

function serial({ costs }: Evidence): string[] {
  const rateOf = (name: string): string =>
    rounded(Number((usPerSecond / costs.accepted!.usByProcess[name]!).toPrecision(2)));
  return table(
    ['part', 'serves', 'orders per second, calculated'],
    [
      ['an order instance: one Node process', 'its share of all lanes', rateOf('order')],
      ['a Redis master: one script at a time', 'its lanes', rateOf('redis')],
      ['the Postgres primary: one machine', 'all sales', `${rateOf('postgres')} per core`],
    ],
  );
}

function withRange(spread: Spread | undefined): string {
  return spread ? `${rounded(spread.median)} (${rounded(spread.least)}–${rounded(spread.most)})` : '';
}

function table(heads: readonly string[], rows: readonly (readonly string[])[]): string[] {
  return [heads, heads.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
}
