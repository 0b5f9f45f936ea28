import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { benchPage } from '@floodgate/bench/bench-page.js';
import { invalidRounds, isClean, reportOf, type BenchReport } from '@floodgate/bench/bench-report.js';
import { benchTable } from '@floodgate/bench/bench-table.js';
import { withSubjects, type Comparison } from '@floodgate/bench/comparisons/comparison.js';
import { comparisons } from '@floodgate/bench/comparisons/comparisons.js';
import { storeEvidence } from '@floodgate/bench/evidence/evidence-pages.js';
import { evidenceArguments, evidenceOf } from '@floodgate/bench/evidence/evidence.js';
import { featureReport, featuresInTrouble, featureTable } from '@floodgate/bench/features/feature-report.js';
import type { Suite } from '@floodgate/bench/features/feature.js';
import { runFeatures } from '@floodgate/bench/features/run-features.js';
import { selectFeatures, suites } from '@floodgate/bench/features/suites/suites.js';
import { profileTable, type CpuProfile } from '@floodgate/bench/profile-table.js';
import { betweenVersions } from '@floodgate/bench/comparisons/between-versions.js';
import { requireCheckout } from '@floodgate/bench/other-checkout.js';
import { runBench, type BenchSettings, type Measured } from '@floodgate/bench/run-bench.js';
import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { serviceNames, type ServiceName } from '@floodgate/local-platform/supervisor/services.js';
import { floodgateDir } from '@floodgate/local-platform/supervisor/clone-platform.js';
import { currentCommit } from '../git.js';
import { callersPath, readOptions, text, withExtension } from './arguments.js';
import type { CommandContext } from './command.js';

const usage =
  'npm run bench -- [--rounds N] [--seconds N] [--connections N] [--machines N] [--late] [--visitors N] [--rate N] [--proxy-memory FACTOR] [--panels] [--share FRACTION] [--order-instances N] [--only NAME,NAME] [--subjects NAME,NAME] [--against FOLDER] [--instead FOLDER] [--report FILE] [--profile SERVICE] | --features [--only PART,PART] [--rounds N] [--against FOLDER] [--report FILE] | --evidence';
const defaults = {
  rounds: 5,
  seconds: 5,
  connections: 256,
  machines: 0,
  visitors: 0,
  rate: 0,
  'proxy-memory': 1,
  share: 0,
  'order-instances': 1,
} as const;
const maxima = {
  rounds: 100,
  seconds: 600,
  connections: 4_096,
  machines: 50_000,
  visitors: 131_072,
  rate: 10_000,
  'proxy-memory': 16,
  share: 1,
  'order-instances': 32,
} as const;
const fractional = new Set(['seconds', 'proxy-memory', 'share']);
/** The smallest processes get half a share, which is then the least that the kernel allows. */
const shareMin = 0.1;

/** The arguments of `npm run bench`. */
export interface BenchArguments extends BenchSettings {
  readonly reportFile: string | null;
  /** The service to profile. */
  readonly profile: ServiceName | null;
}

/**
 * Measures the platform and other designs in one run. Exit code 0: every audit is clean and every round valid, 1: not.
 */
export async function benchCommand(context: CommandContext): Promise<number> {
  const { args, note, stop, hurry } = context;
  if (args.includes('--features')) return benchFeatures(context);
  const options = readArguments(args);
  const evidenceCommit = args.includes('--evidence') ? currentCommit(repositoryRoot()) : null;
  const against = options.against === null ? null : callersPath(options.against);
  if (against !== null) requireCheckout(against);
  const instead = options.instead === null ? null : callersPath(options.instead);
  if (instead !== null) requireCheckout(instead, '--instead');
  mkdirSync(floodgateDir(), { recursive: true, mode: 0o700 });
  const file = options.reportFile === null ? path.join(floodgateDir(), 'bench.json') : callersPath(options.reportFile);
  const folder = path.dirname(file);
  mkdirSync(folder, { recursive: true }); // Fail on a wrong path now, not after the run.
  const profile = options.profile === null ? null : { service: options.profile, folder };
  const beside = (extension: string): string => withExtension(file, extension);
  const write = (measured: readonly Measured[]): BenchReport => {
    const report = reportOf(measured, { ...options, against });
    writeFileSync(file, `${JSON.stringify(report, null, 2)}\n`);
    writeFileSync(beside('.md'), benchTable(report));
    writeFileSync(beside('.html'), benchPage(report));
    return report;
  };
  const measured = await runBench({
    ...options,
    profile,
    against,
    instead,
    stateDir: path.join(floodgateDir(), `test-${process.pid}-bench`),
    signal: stop,
    hurry,
    note,
    eachRound: write, // So that an interrupted run leaves the report of its complete rounds.
  });
  const report = write(measured);
  for (const line of benchTable(report).split('\n')) note(line);
  if (profile) for (const line of profileTable(newestProfile(folder)).split('\n')) note(line);
  note(`report: ${file}, as tables: ${beside('.md')}, and as a page: ${beside('.html')}`);
  if (evidenceCommit !== null)
    note(`written: ${storeEvidence(repositoryRoot(), evidenceOf(report, evidenceCommit)).join(', ')}`);
  const isValid = report.comparisons.every(({ subjects }) => invalidRounds(subjects).length === 0);
  return isClean(report) && isValid ? 0 : 1;
}

/** Times every feature at two sizes. Exit code 0: each keeps its bound, 1: not. */
async function benchFeatures({ args, note, stop, hurry }: CommandContext): Promise<number> {
  const { reportFile, ...chosen } = readFeatureArguments(args);
  const options = { ...chosen, against: chosen.against === null ? null : callersPath(chosen.against) };
  if (options.against !== null) requireCheckout(options.against);
  mkdirSync(floodgateDir(), { recursive: true, mode: 0o700 });
  const file = reportFile === null ? path.join(floodgateDir(), 'features.json') : callersPath(reportFile);
  mkdirSync(path.dirname(file), { recursive: true });
  const outcomes = await runFeatures({
    ...options,
    stateDir: path.join(floodgateDir(), `test-${process.pid}-bench`),
    signal: stop,
    hurry,
    note,
    eachSuite(found) {
      const report = featureReport(found, options);
      writeFileSync(file, `${JSON.stringify(report, null, 2)}\n`);
      writeFileSync(withExtension(file, '.md'), featureTable(report));
    },
  });
  const report = featureReport(outcomes, options);
  note(featureTable(report));
  note(`report: ${file}, and as tables: ${withExtension(file, '.md')}`);
  return featuresInTrouble(report).length === 0 ? 0 : 1;
}

/** @throws a one-sentence error with the usage, or with the names of the features */
export function readFeatureArguments(
  args: readonly string[],
): Pick<BenchArguments, 'rounds' | 'against' | 'reportFile'> & { suites: readonly Suite[] } {
  const options = { features: { type: 'boolean' }, only: text, rounds: text, against: text, report: text } as const;
  const { features: _features, only, ...shared } = readOptions(args, usage, options);
  const { rounds, against, reportFile } = readArguments(
    Object.entries(shared).map(([name, value]) => `--${name}=${value}`),
  );
  return { suites: only === undefined ? suites : selectFeatures(only.split(',')), rounds, against, reportFile };
}

/** Node chooses the file name, so take the newest. */
function newestProfile(folder: string): CpuProfile {
  const files = readdirSync(folder)
    .filter((name) => name.endsWith('.cpuprofile'))
    .map((name) => path.join(folder, name));
  const newest = files.sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs)[0];
  if (!newest) throw new Error(`no profile was written to ${folder}`);
  return JSON.parse(readFileSync(newest, 'utf8')) as CpuProfile;
}

/** @throws a one-sentence error with the usage */
export function readArguments(args: readonly string[]): BenchArguments {
  const values = readOptions(args, usage, {
    rounds: text,
    seconds: text,
    connections: text,
    machines: text,
    late: { type: 'boolean' },
    visitors: text,
    rate: text,
    'proxy-memory': text,
    panels: { type: 'boolean' },
    share: text,
    'order-instances': text,
    only: text,
    subjects: text,
    against: text,
    instead: text,
    report: text,
    profile: text,
    evidence: { type: 'boolean' },
  });
  if (values.evidence) {
    if (Object.keys(values).length > 1) throw new Error(`--evidence takes no other option: ${usage}`);
    return readArguments(evidenceArguments);
  }
  const number = (name: keyof typeof defaults): number => {
    if (values[name] === undefined) return defaults[name];
    const value = Number(values[name]);
    const whole = !fractional.has(name);
    if (!(value > 0 && value <= maxima[name]) || (whole && !Number.isSafeInteger(value)))
      throw new Error(
        `--${name} must be a ${whole ? 'whole ' : ''}number up to ${maxima[name]}, not ${values[name] || 'nothing'}: ${usage}`,
      );
    return value;
  };
  const share = number('share') || null;
  if (share !== null && share < shareMin) throw new Error(`--share must be at least ${shareMin}: ${usage}`);
  if (values.against === '') throw new Error(`--against needs a folder: ${usage}`);
  const selected = selectSubjects(selectComparisons(values.only), values.subjects);
  if (values.instead === '' || (values.instead && selected.some(({ programs }) => programs)))
    throw new Error(`--instead needs a folder, and --only with comparisons of platforms: ${usage}`);
  const versions = selected.flatMap((comparison) => betweenVersions(comparison) ?? []);
  if (values.against !== undefined && values.only !== undefined && versions.length < selected.length)
    throw new Error(
      `--against measures platforms, and of these comparisons only ${versions.map(({ name }) => name).join(', ') || 'none'} does: ${usage}`,
    );
  if (values.report === '') throw new Error(`--report needs a file: ${usage}`);
  return {
    profile: selectService(values.profile),
    rounds: number('rounds'),
    seconds: number('seconds'),
    connections: number('connections'),
    machines: number('machines'),
    late: values.late ?? false,
    visitors: number('visitors') || null,
    rate: number('rate') || null,
    proxyMemory: number('proxy-memory'),
    panels: values.panels ?? false,
    share,
    orderInstances: number('order-instances'),
    instead: values.instead ?? null,
    comparisons: values.against === undefined ? selected : versions,
    against: values.against ?? null,
    reportFile: values.report ?? null,
  };
}

function selectService(profile: string | undefined): ServiceName | null {
  const service = serviceNames.find((name) => name === profile) ?? null;
  if (profile !== undefined && service === null)
    throw new Error(`--profile needs one of ${serviceNames.join(', ')}: ${usage}`);
  return service;
}

function selectComparisons(only: string | undefined): readonly Comparison[] {
  if (only === undefined) return comparisons.filter(({ onRequest }) => !onRequest);
  const names = only.split(',').map((name) => (name === 'opening' ? 'drop' : name)); // Its name in 1.1.
  const known = comparisons.map(({ name }) => name);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Error(`there is no comparison "${unknown}", but ${known.join(', ')}: ${usage}`);
  return comparisons.filter(({ name }) => names.includes(name));
}

/** Leaves out the comparisons that have none of the subjects. */
function selectSubjects(selected: readonly Comparison[], list: string | undefined): readonly Comparison[] {
  if (list === undefined) return selected;
  const names = list.split(',');
  const known = [...new Set(selected.flatMap(({ subjects }) => subjects))];
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Error(`there is no subject "${unknown}", but ${known.join(', ')}: ${usage}`);
  return selected.map((comparison) => withSubjects(comparison, names)).filter(({ subjects }) => subjects.length > 0);
}
