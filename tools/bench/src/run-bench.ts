import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { installedSemiSpaceMb } from '@floodgate/local-platform/edge/installed-edge.js';
import { BenchArena, type Profile } from './arena.js';
import { isDuet } from './comparisons/between-versions.js';
import type { Comparison, RoundOptions } from './comparisons/comparison.js';
import { startMailSink } from './drop/mail-sink.js';
import { measureDuets } from './duet/measure-duets.js';
import { cpuPerOperation, perSecond, type Measurement } from './measurement.js';
import { buildCheckout } from './other-checkout.js';
import { duetNodeFlags, type NodeOptions } from './other-version.js';
import { rotated } from './statistics.js';

/** What the user chooses. */
export interface BenchSettings extends Omit<RoundOptions, 'responsesMin' | 'signal' | 'note' | 'duet'> {
  readonly rounds: number;
  readonly comparisons: readonly Comparison[];
  /** Another checkout, whose platform is measured too; null: none. */
  readonly against: string | null;
  /** Another checkout, whose platform is measured instead of this one's; null: none. */
  readonly instead: string | null;
}

export interface BenchOptions extends BenchSettings {
  /** The folder for data and logs. Data is removed afterwards, logs only after a complete run. */
  readonly stateDir: string;
  readonly profile: Profile | null;
  readonly signal: AbortSignal;
  /** Aborted to skip the orderly shutdown. */
  readonly hurry?: AbortSignal;
  readonly note: (line: string) => void;
  /** Called after each complete round with all measurements until then, without the comparisons that have none yet. */
  readonly eachRound: (measured: readonly Measured[]) => void;
}

/** The measurements of a comparison, one map of subjects per round. */
export interface Measured {
  readonly comparison: Comparison;
  readonly rounds: readonly ReadonlyMap<string, Measurement>[];
}

/** A warm-up lasts three rounds, at most 20 s. It is long because functions that run once per batch are compiled late. */
const warmUpRounds = 3;
const warmUpSecondsMax = 20;
/** A warm-up needs this many responses per second of a round, so that the hot functions are compiled. */
const warmUpResponsesPerSecond = 4_000;
const responsesMin = 2_000;

/** Starts all subjects, measures them, and stops them. Throws if one does not start, or if the run was stopped. */
export async function runBench(options: BenchOptions): Promise<Measured[]> {
  mkdirSync(options.stateDir, { recursive: true, mode: 0o700 });
  const otherDist = options.against === null ? null : await buildCheckout(options.against, options);
  const { comparisons, instead } = options;
  const distDir = instead === null ? path.join(repositoryRoot(), 'dist') : await buildCheckout(instead, options);
  const mailSink = comparisons.every(({ sendsEmail }) => sendsEmail) ? await startMailSink(options.stateDir) : null;
  const arena = new BenchArena({
    ...options,
    distDir,
    otherDist,
    subjects: comparisons.flatMap(({ subjects }) => subjects),
    mail: mailSink?.settings ?? {},
    node: nodeOptionsOf(options),
  });
  options.hurry?.addEventListener('abort', () => arena.killNow(), { once: true });
  let complete = false;
  try {
    await arena.start();
    const measured = await measureAll(arena, options).catch((error: unknown) => {
      throw options.signal.aborted ? new Error('stopped', { cause: error }) : error;
    });
    complete = true;
    return measured;
  } finally {
    await arena.stop();
    await mailSink?.stop();
    const parts = complete
      ? [options.stateDir]
      : ['postgres', 'redis', 'rabbitmq', 'sandbox', 'other', 'secrets.json'].map((name) =>
          path.join(options.stateDir, name),
        );
    for (const dir of parts) rmSync(dir, { recursive: true, force: true });
  }
}

function nodeOptionsOf({ comparisons, against }: BenchSettings): NodeOptions {
  if (comparisons.every(({ onOneServer }) => onOneServer)) return { semiSpaceMb: installedSemiSpaceMb() };
  return { nodeFlags: against === null ? [] : duetNodeFlags };
}

/** Measures the duets first, and then the other comparisons, whose rounds alternate. */
async function measureAll(
  arena: BenchArena,
  { rounds, comparisons, note, eachRound, ...more }: BenchOptions,
): Promise<Measured[]> {
  const options: RoundOptions = { ...more, responsesMin, note };
  const measured = comparisons.map((comparison) => ({ comparison, rounds: [] as ReadonlyMap<string, Measurement>[] }));
  const report = (): void => eachRound(measured.filter((one) => one.rounds.length > 0));
  const noteOf = ({ comparison, rounds: done }: Measured, line: string): void =>
    note(`round ${done.length + 1} of ${comparison.once ? 1 : rounds} · ${comparison.name} · ${line}`);
  for (const one of measured.filter(({ comparison }) => isDuet(comparison))) {
    note(`warming up both versions for ${one.comparison.name}`);
    const record = (found: ReadonlyMap<string, Measurement>): void => {
      for (const [name, measurement] of found) noteOf(one, lineOf(name, measurement));
      for (const { subject, other } of one.comparison.versions ?? [])
        noteOf(one, ratioLineOf(subject, found.get(subject)!, found.get(other)!));
      one.rounds.push(found);
      report();
    };
    await measureDuets(arena, one.comparison, { rounds, options, eachRound: record });
  }
  const inTurn = measured.filter(({ comparison }) => !isDuet(comparison));
  await warmAll(arena, inTurn, options, note);
  for (let round = 0; round < rounds; round++) {
    for (const one of inTurn.filter(({ comparison }) => round === 0 || !comparison.once)) {
      const found = new Map<string, Measurement>();
      for (const name of rotated(one.comparison.subjects, round)) {
        const measurement = await one.comparison.measure(arena, name, options);
        options.signal.throwIfAborted();
        found.set(name, measurement);
        noteOf(one, lineOf(name, measurement));
      }
      one.rounds.push(found);
    }
    report();
  }
  return measured;
}

async function warmAll(
  arena: BenchArena,
  measured: readonly Measured[],
  options: RoundOptions,
  note: BenchOptions['note'],
): Promise<void> {
  const { seconds } = options;
  const warmed = new Map<Comparison['warmUp'], Set<string>>();
  for (const { warmUp, subjects } of measured.map(({ comparison }) => comparison)) {
    const warm = warmed.getOrInsertComputed(warmUp, () => new Set());
    for (const name of warmUp ? subjects.filter((one) => !warm.has(one)) : []) {
      note(`warming up ${name}`);
      await warmUp?.(arena.subject(name), {
        ...options,
        seconds: Math.min(warmUpRounds * seconds, warmUpSecondsMax),
        responsesMin: warmUpResponsesPerSecond * Math.min(seconds, warmUpSecondsMax),
      });
      warm.add(name);
    }
  }
}

const ratioLineOf = (name: string, ours: Measurement, others: Measurement): string =>
  `CPU of ${name} ÷ the other version ${(cpuPerOperation(ours) / cpuPerOperation(others)).toFixed(3)}`;

function lineOf(name: string, measurement: Measurement): string {
  const { audit, latencyMs, invalid } = measurement;
  if (invalid) return `${name.padEnd(10)} invalid: ${invalid}`;
  const strange = Object.entries(measurement.answers ?? {})
    .filter(([status]) => !['200', '202', '409'].includes(status))
    .map(([status, count]) => ` · ${count} × ${status === '0' ? 'no answer' : status}`);
  return `${name.padEnd(10)} ${cpuPerOperation(measurement).toFixed(1).padStart(8)} µs · ${Math.round(perSecond(measurement)).toLocaleString('en').padStart(7)}/s${latencyMs ? ` · p50 ${latencyMs.p50.toFixed(1)} ms, p99 ${latencyMs.p99.toFixed(1)} ms` : ''}${audit ? ` · audit ${audit}` : ''}${strange.join('')}`;
}
