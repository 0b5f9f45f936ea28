import {
  healthCauses,
  healthStages,
  worstState,
  type HealthCause,
  type HealthStage,
  type HealthStageName,
  type HealthState,
  type HealthStep,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { failedAttempts } from './failed-attempts.js';
import { failedProbes } from './failed-probes.js';
import { explains, type Fault, type Observation, type Symptom } from './fault.js';
import { repliesOf, saleDelays, services, shared, type Readings } from './readings.js';
import { serverFaults, type ExpectedInstances } from './server-faults.js';
import { stageFigures, type StageFigures, type TitleOf } from './stage-figures.js';
import { unfinishedWork } from './unfinished-work.js';
import { Verdict, type Impact } from './verdict.js';
import { Watch, type Watched } from './watch.js';

/** After a repair, consumers and jobs need this long to resume, so their silence and delays still count as its consequence. */
const aftermathMs = 30_000;
/** A fault can cause failures this long before a reading shows it. */
const noticedWithinMs = 30_000;
/** Failures are remembered for two minutes, and their cause must not be forgotten before them. */
const endedKeptMs = 180_000;
/** The first readings after a repair may predate the rush of retries that follows it. */
const recoveringMs = { least: 4_000, most: 1_800_000 };
/** A backlog younger than this is ordinary traffic. */
const delayedSeconds = 5;
/** After this time, a frozen instance that RabbitMQ has dropped is assumed to have been removed on purpose. */
const frozenKeptMs = 600_000;
const salesMax = 10;

/** Without a measurement of these stages, nobody knows whether a step works. */
const stagesOfStep: Record<HealthStep, readonly HealthStageName[]> = {
  join: ['order', 'postgres'],
  order: ['redis', 'order', 'postgres'],
  pay: ['postgres', 'provider'],
  email: ['rabbitmq', 'email'],
  login: ['postgres', 'email'],
};
/** Where a step's work piles up during a fault. */
const backlogsOfStep: Record<HealthStep, readonly HealthStageName[]> = {
  join: [],
  order: ['redis', 'order'],
  pay: ['provider'],
  email: ['rabbitmq', 'email'],
  login: [],
};
/** Where a symptom without a cause is filed. */
const stageOfStep: Record<HealthStep, HealthStageName> = {
  join: 'gateway',
  order: 'order',
  pay: 'provider',
  email: 'email',
  login: 'email',
};

/** A fault that the verdict names as a root cause. */
interface Cause {
  fault: Fault;
  sinceMs: number;
  /** Every step whose symptoms it has explained. */
  steps: Set<HealthStep>;
}

interface Ended extends Cause {
  endedAtMs: number;
  isRecovering: boolean;
}

type Figures = Record<HealthStageName, StageFigures>;

/** Turns a series of readings into verdicts. Symptoms decide the answers, and the root causes among the faults explain them. */
export class Judge {
  private readonly symptoms = new Watch<Symptom>(({ step, source }) => `${step} ${source}`);
  private readonly faults = new Watch<Fault>(keyOf);
  private causes = new Map<string, Cause>();
  private ended: Ended[] = [];
  private readonly frozen = new Map<string, { instances: number; untilMs: number }>();
  private runbookLink: string | null = null;

  constructor(private readonly titleOf: TitleOf) {}

  get expectedInstances(): ExpectedInstances {
    return Object.fromEntries([...this.frozen].map(([service, { instances }]) => [service, instances]));
  }

  /** @param readings must be newer than the previous ones */
  judge(readings: Readings): Verdict {
    const { atMs } = readings;
    const figures = stageFigures(readings, this.titleOf);
    this.runbookLink = shared(readings.notification, ({ runbookLink }) => runbookLink) ?? this.runbookLink;
    const [attempts, work] = [failedAttempts(readings), unfinishedWork(readings)];
    const allSymptoms = this.symptoms.update([...attempts.symptoms, ...work.symptoms, ...failedProbes(readings)], atMs);
    const found = [...serverFaults(readings, this.expectedInstances), ...attempts.faults, ...work.faults];
    const allFaults = this.faults.update(found, atMs);
    this.noteEnded(allFaults, allSymptoms, atMs);

    const isAftermath = ({ seen }: Watched<Observation>): boolean =>
      this.ended.some((one) => isAftermathOf(one, seen, atMs));
    const faults = allFaults.filter((one) => !isAftermath(one));
    const rootsOf = (seen: Observation): Watched<Fault>[] =>
      faults.filter((one) => mayHaveCaused(one, seen, atMs)).flatMap((one) => orElse(rootsOf(one.seen), one));
    const symptoms = allSymptoms.filter((one) => !isAftermath(one) || rootsOf(one.seen).length > 0);
    const lingering = allSymptoms.filter((one) => !symptoms.includes(one)).map(({ seen }) => seen);
    const harms = symptoms
      .filter(({ isConfirmed }) => isConfirmed)
      .map((one) => ({ ...one.seen, roots: orElse(rootsOf(one.seen), unexplained(one)) }));
    // A suspicion keeps a new fault from being named, but only a confirmed fault replaces a cause that has been.
    const roots = faults.filter(({ seen }) =>
      rootsOf(seen).every(({ isConfirmed }) => !isConfirmed && this.causes.has(keyOf(seen))),
    );
    this.name([...roots, ...harms.flatMap((harm) => harm.roots)], harms);
    this.rememberFrozen(readings);
    this.followRecovery(figures, lingering, atMs);

    const winners = shared(readings.order, (reading) => reading.winners);
    return new Verdict({
      atMs,
      causes: [...this.causes.values()]
        .map((one) => this.describe(one, readings))
        .toSorted((a, b) => Number(b.state === 'down') - Number(a.state === 'down')),
      stages: healthStages.map((name) => this.stageOf(name, figures[name], roots)),
      isSettled: [...roots, ...symptoms].every(({ isConfirmed }) => isConfirmed),
      explanations: harms.flatMap(({ step, roots: all }) =>
        all.map(({ seen: { code, subject = '' } }) => ({ step, cause: code, subject })),
      ),
      impacts: [...symptoms.map(impactOf), ...this.recoveries(figures, lingering, atMs), gapsIn(figures, readings)],
      openSaleIds: readings.gateway.openSales.map(({ saleId }) => saleId),
      winners: winners && new Map(winners.map(({ saleId, count }) => [saleId, count])),
    });
  }

  /** A cause that is only superseded by a deeper one hasn't ended. */
  private noteEnded(faults: readonly Watched<Fault>[], symptoms: readonly Watched<Symptom>[], atMs: number): void {
    const keys = new Set([...faults, ...symptoms.map(unexplained)].map(({ seen }) => keyOf(seen)));
    for (const [key, cause] of this.causes)
      if (!keys.has(key)) this.ended.push({ ...cause, endedAtMs: atMs, isRecovering: true });
  }

  private name(roots: readonly Watched<Fault>[], harms: readonly (Symptom & { roots: Watched<Fault>[] })[]): void {
    const before = this.causes;
    this.causes = new Map();
    for (const root of roots.filter(({ isConfirmed }) => isConfirmed)) {
      const key = keyOf(root.seen);
      const steps = harms.filter((harm) => harm.roots.includes(root)).map(({ step }) => step);
      const all = new Set([...(before.get(key)?.steps ?? []), ...steps]);
      if (!this.causes.has(key)) this.causes.set(key, { fault: root.seen, sinceMs: root.sinceMs, steps: all });
    }
  }

  private followRecovery(figures: Figures, lingering: readonly Symptom[], atMs: number): void {
    for (const one of this.ended) {
      const isBehind =
        [...one.steps].some((step) => isBacklogged(step, figures)) ||
        lingering.some((symptom) => isFresh(symptom) && isAftermathOf(one, symptom, atMs));
      one.isRecovering &&= atMs - one.endedAtMs < (isBehind ? recoveringMs.most : recoveringMs.least);
    }
    this.ended = this.ended.filter(({ isRecovering, endedAtMs }) => isRecovering || atMs - endedAtMs < endedKeptMs);
  }

  private rememberFrozen(readings: Readings): void {
    const { atMs } = readings;
    for (const service of services) {
      const cause = this.causes.get(`consumer-frozen ${service}`);
      const known = this.frozen.get(service);
      if (!cause) this.frozen.delete(service);
      else if (!known) {
        const instances = repliesOf(readings[service]) + cause.fault.count!;
        this.frozen.set(service, { instances, untilMs: atMs + frozenKeptMs });
      } else if (atMs >= known.untilMs) known.instances = 0;
    }
  }

  private recoveries(figures: Figures, lingering: readonly Symptom[], atMs: number): Impact[] {
    const draining = this.ended
      .filter(({ isRecovering }) => isRecovering)
      .flatMap(({ steps, endedAtMs, fault: { saleIds } }) =>
        [...steps]
          .filter((step) => atMs - endedAtMs < recoveringMs.least || isBacklogged(step, figures))
          .map((step) => ({ step, saleIds })),
      );
    return [...draining, ...lingering.filter(isFresh)].map(({ step, saleIds }) => ({
      steps: { [step]: 'recovering' },
      saleIds,
    }));
  }

  private stageOf(
    name: HealthStageName,
    { isMeasured, ...figures }: StageFigures,
    roots: readonly Watched<Fault>[],
  ): HealthStage {
    const isHere = ({ stage, sparesStage }: Fault): boolean => stage === name && !sparesStage;
    const states: HealthState[] = [
      isMeasured ? 'ok' : 'unknown',
      ...roots.filter(({ seen }) => isHere(seen)).map((one) => (one.isConfirmed ? one.seen.state : 'unknown')),
      ...this.ended.filter((one) => one.isRecovering && isHere(one.fault)).map(() => 'recovering' as const),
    ];
    return { name, state: worstState(states), ...figures };
  }

  private describe({ fault, sinceMs, steps }: Cause, readings: Readings): HealthCause {
    const { code, stage, state, subject = null, count = null, error = null } = fault;
    const { runbook, text } = healthCauses[code];
    const delayed = steps.has('order') ? saleDelays(readings).filter(({ seconds }) => seconds >= delayedSeconds) : [];
    const saleIds = fault.saleIds ?? delayed.map(({ saleId }) => saleId);
    return {
      code,
      stage,
      state,
      subject,
      count,
      error,
      sales: saleIds.slice(0, salesMax).map((id) => ({ id, title: this.titleOf(id) })),
      since: isoTime(Math.round(sinceMs)),
      text: text(subject, count),
      runbook,
      runbookUrl: this.runbookLink?.replace('{page}', runbook) ?? null,
    };
  }
}

/** Who is cut off from a server changes as they notice it, but it remains the same fault. */
const keyOf = ({ code, subject }: Fault): string =>
  code === 'broker-down' || code === 'postgres-down' ? code : `${code} ${subject}`;

const orElse = <T>(all: T[], one: T): T[] => (all.length > 0 ? all : [one]);

/** Stands in for the cause of a symptom that no fault explains. */
function unexplained({ seen: { step, state, error = null, saleIds }, ...watched }: Watched<Symptom>): Watched<Fault> {
  const stage = stageOfStep[step];
  return { ...watched, seen: { code: 'unexplained', stage, sparesStage: true, subject: step, state, error, saleIds } };
}

/** Failures are remembered for minutes, and a fault that began well after them is not their cause. */
const mayHaveCaused = ({ seen: fault, sinceMs }: Watched<Fault>, seen: Observation, atMs: number): boolean =>
  explains(fault, seen) && sinceMs < lastSeenAtMs(seen, atMs) + noticedWithinMs;

const lastSeenAtMs = ({ secondsAgo = 0 }: Observation, atMs: number): number => atMs - secondsAgo * 1_000;

const isAftermathOf = (ended: Ended, seen: Observation, atMs: number): boolean =>
  explains(ended.fault, seen) && lastSeenAtMs(seen, atMs) < ended.endedAtMs + aftermathMs;

const isFresh = ({ secondsAgo = 0 }: Observation): boolean => secondsAgo < delayedSeconds;

const impactOf = ({ seen: { step, state, saleIds }, isConfirmed }: Watched<Symptom>): Impact => ({
  steps: { [step]: isConfirmed ? state : 'unknown' },
  saleIds,
});

/** A backlog that can't be measured hasn't been seen to drain. */
const isBacklogged = (step: HealthStep, figures: Figures): boolean =>
  backlogsOfStep[step].some((stage) => (figures[stage].ageSeconds ?? Infinity) >= delayedSeconds);

function gapsIn(figures: Figures, { promotion }: Readings): Impact {
  const steps = (Object.keys(stagesOfStep) as HealthStep[]).filter(
    (step) =>
      stagesOfStep[step].some((stage) => !figures[stage].isMeasured) || (step === 'login' && !promotion.responses[0]),
  );
  return { steps: Object.fromEntries(steps.map((step) => [step, 'unknown'])) };
}
