import {
  healthCauses,
  healthStages,
  worstState,
  type HealthCause,
  type HealthStage,
  type HealthStageName,
  type HealthState,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { eased, namesOf, type Fault, type Step } from './fault.js';
import { flowFaults } from './flow-faults.js';
import { repliesOf, saleDelays, services, shared, type Readings } from './readings.js';
import { serverFaults, type ExpectedInstances } from './server-faults.js';
import { stageFigures, type StageFigures, type TitleOf } from './stage-figures.js';
import { Verdict, type Impact } from './verdict.js';

/** Three readings in a row, so that neither a restart nor a busy moment raises an alarm. */
const confirmMs = 6_000;
/** After a repair, consumers and jobs need this long to resume, so their silence and delays still count as its consequence. */
const aftermathMs = 30_000;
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
const stagesOfStep: Record<Step, readonly HealthStageName[]> = {
  join: ['order', 'postgres'],
  order: ['redis', 'order', 'postgres'],
  pay: ['postgres', 'provider'],
  email: ['rabbitmq', 'email'],
  login: ['postgres', 'email'],
};
/** Where a step's work piles up during a fault. */
const backlogsOfStep: Record<Step, readonly HealthStageName[]> = {
  join: [],
  order: ['redis', 'order'],
  pay: ['provider'],
  email: ['rabbitmq', 'email'],
  login: [],
};

interface Tracked {
  fault: Fault;
  sinceMs: number;
  isConfirmed: boolean;
  /** Whether the last verdict named it as a cause. */
  isNamed: boolean;
  /** Every step that it has affected. */
  steps: Set<Step>;
}

interface Ended extends Tracked {
  endedAtMs: number;
  isRecovering: boolean;
}

type Figures = Record<HealthStageName, StageFigures>;

/** Turns a series of readings into verdicts: it confirms faults, picks out the root causes, and follows the recovery. */
export class Judge {
  private current = new Map<string, Tracked>();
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
    this.track([...serverFaults(readings, this.expectedInstances), ...flowFaults(readings)], atMs);
    this.followRecovery(figures, atMs);

    const present = [...this.current.values()].filter(
      ({ fault }) => !this.ended.some((one) => isAftermathOf(one, fault, atMs)),
    );
    const roots = present.filter(({ fault }) => !present.some((other) => explains(other.fault, fault)));
    for (const one of this.current.values()) one.isNamed = one.isConfirmed && roots.includes(one);
    this.rememberFrozen(readings);

    const causes = roots
      .filter(({ isNamed }) => isNamed)
      .map((one) => this.causeOf(one, readings))
      .toSorted((a, b) => Number(b.state === 'down') - Number(a.state === 'down'));
    const isSettled = roots.every(({ isConfirmed }) => isConfirmed);
    const stages = healthStages.map((name) => this.stageOf(name, figures[name], roots));
    const impacts = [...present.map(impactOf), ...this.recoveries(figures, atMs), gapsIn(figures, readings)];
    const winners = shared(readings.order, (reading) => reading.winners);
    const counts = winners && new Map(winners.map(({ saleId, count }) => [saleId, count]));
    return new Verdict(atMs, causes, stages, isSettled, impacts, counts);
  }

  private track(faults: readonly Fault[], atMs: number): void {
    const before = this.current;
    this.current = new Map();
    for (const fault of faults) {
      const key = keyOf(fault);
      const { sinceMs, steps, isConfirmed } = before.get(key) ?? {
        sinceMs: atMs - (fault.seconds ?? 0) * 1_000,
        steps: new Set<Step>(),
        isConfirmed: fault.seconds !== undefined,
      };
      for (const step of Object.keys(fault.effects)) steps.add(step as Step);
      const hasLasted = isConfirmed || atMs - sinceMs >= confirmMs;
      this.current.set(key, { fault, sinceMs, steps, isConfirmed: hasLasted, isNamed: false });
    }
    for (const [key, one] of before)
      if (one.isNamed && !this.current.has(key)) this.ended.push({ ...one, endedAtMs: atMs, isRecovering: true });
  }

  private followRecovery(figures: Figures, atMs: number): void {
    for (const one of this.ended) {
      const sinceEndMs = atMs - one.endedAtMs;
      const isBehind =
        [...one.steps].some((step) => isBacklogged(step, figures)) ||
        [...this.current.values()].some(
          ({ fault }) => fault.secondsAgo === undefined && isAftermathOf(one, fault, atMs),
        );
      one.isRecovering &&= sinceEndMs < (isBehind ? recoveringMs.most : recoveringMs.least);
    }
    this.ended = this.ended.filter(({ isRecovering, endedAtMs }) => isRecovering || atMs - endedAtMs < endedKeptMs);
  }

  private rememberFrozen(readings: Readings): void {
    const { atMs } = readings;
    for (const service of services) {
      const one = this.current.get(`consumer-frozen ${service}`);
      const known = this.frozen.get(service);
      if (!one?.isNamed || (known && atMs >= known.untilMs)) this.frozen.delete(service);
      else if (!known)
        this.frozen.set(service, {
          instances: repliesOf(readings[service]) + one.fault.count!,
          untilMs: atMs + frozenKeptMs,
        });
    }
  }

  private recoveries(figures: Figures, atMs: number): Impact[] {
    return this.ended
      .filter(({ isRecovering }) => isRecovering)
      .map(({ steps, endedAtMs, fault }) => {
        const behind = [...steps].filter(
          (step) => atMs - endedAtMs < recoveringMs.least || isBacklogged(step, figures),
        );
        return { steps: Object.fromEntries(behind.map((step) => [step, 'recovering'])), saleIds: fault.saleIds };
      });
  }

  private stageOf(
    name: HealthStageName,
    { isMeasured, ...figures }: StageFigures,
    roots: readonly Tracked[],
  ): HealthStage {
    const states: HealthState[] = [
      isMeasured ? 'ok' : 'unknown',
      ...roots
        .filter(({ fault }) => fault.stage === name)
        .map((one) => (one.isConfirmed ? one.fault.state : 'unknown')),
      ...this.ended.filter((one) => one.isRecovering && one.fault.stage === name).map(() => 'recovering' as const),
    ];
    return { name, state: worstState(states), ...figures };
  }

  private causeOf({ fault, sinceMs }: Tracked, readings: Readings): HealthCause {
    const { code, stage, state, subject = null, count = null } = fault;
    const { runbook, text } = healthCauses[code];
    const delayed = fault.effects.order ? saleDelays(readings).filter(({ seconds }) => seconds >= delayedSeconds) : [];
    const saleIds = fault.saleIds ?? delayed.map(({ saleId }) => saleId);
    return {
      code,
      stage,
      state,
      subject,
      count,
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

const explains = (cause: Fault, { explainedBy = [] }: Fault): boolean =>
  namesOf(cause).some((name) => explainedBy.includes(name));

const isAftermathOf = (ended: Ended, fault: Fault, atMs: number): boolean =>
  explains(ended.fault, fault) && atMs - (fault.secondsAgo ?? 0) * 1_000 < ended.endedAtMs + aftermathMs;

const impactOf = ({ fault: { effects, saleIds }, isConfirmed }: Tracked): Impact => ({
  steps: isConfirmed ? effects : eased(effects, 'unknown'),
  saleIds,
});

/** A backlog that can't be measured hasn't been seen to drain. */
const isBacklogged = (step: Step, figures: Figures): boolean =>
  backlogsOfStep[step].some((stage) => (figures[stage].ageSeconds ?? Infinity) >= delayedSeconds);

function gapsIn(figures: Figures, { promotion }: Readings): Impact {
  const steps = (Object.keys(stagesOfStep) as Step[]).filter(
    (step) =>
      stagesOfStep[step].some((stage) => !figures[stage].isMeasured) || (step === 'login' && !promotion.responses[0]),
  );
  return { steps: Object.fromEntries(steps.map((step) => [step, 'unknown'])) };
}
