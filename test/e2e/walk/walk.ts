import * as fc from 'fast-check';
import type { Act, Subject } from './acts/act.js';
import { acts } from './acts/acts.js';
import { raffleActs } from './acts/raffle-acts.js';
import { Caller, type Repetition, type Stage } from './caller.js';
import { closingPhases, provingPhases, runPhases } from './ending.js';
import { anyFeatures, describeFeatures, plainFeatures, type Features } from './features.js';
import { purgeFirstSession } from './purge.js';
import { learnWinners } from './raffle.js';
import type { Script, ScriptedAct } from './scripts.js';
import type { Reached } from './situations.js';
import { demand, Violation } from './waiting.js';
import { openWorld, type World } from './world.js';

/** What a walk has done, and which rules the platform broke. */
export interface Outcome {
  readonly timeline: readonly string[];
  readonly violations: readonly Violation[];
  readonly played: readonly Act[];
  readonly reached: readonly Reached[];
  /** Compares with audit and verifier, and adds to `violations`. Call it when no other walk is under way. */
  readonly prove: () => Promise<void>;
  /** Purges a session, and adds to `violations`. Call it when all walks are proven. Absent: the walk purges nothing. */
  readonly purge?: () => Promise<void>;
}

interface Run {
  readonly stage: Stage;
  readonly timeline: string[];
  readonly played: Act[];
}

/** An act, with the dice for its subject and its details. */
interface Draw {
  readonly act: Act;
  readonly subjectDie: number;
  readonly die: number;
}

export type Plan = readonly [Features, Iterable<fc.AsyncCommand<World, Run>>];

/** About half of the steps are skipped, because the records allow no subject for them. */
export const stepsMin = 35;
const stepsMax = 50;

/** One act, or two at the same moment. */
class Step implements fc.AsyncCommand<World, Run> {
  constructor(
    private readonly first: Draw,
    private readonly repetition: Repetition,
    private readonly others: readonly Draw[],
  ) {}

  check(world: World): boolean {
    return this.first.act.on(world).length > 0;
  }

  async run(world: World, { stage, timeline, played }: Run): Promise<void> {
    const subject = subjectOf(world, this.first);
    const start = ({ act, subject, die }: Draw & { subject: Subject }) => {
      played.push(act);
      return {
        act,
        subject,
        result: act.play({ ...world, caller: new Caller(stage, this.repetition, act.sends) }, subject, die),
      };
    };
    // The first act may write into the records at its start, so the second is chosen after that.
    const parts = [start({ ...this.first, subject }), ...this.companion(world, subject).map(start)];
    const results = await Promise.allSettled(parts.map(({ result }) => result));
    const lines = parts.map(({ act, subject }, at) => {
      const result = results[at]!;
      const manner = this.repetition === 'once' ? '' : ` (sent ${this.repetition})`;
      return `${act.does.replace('%', subject.name)}${manner}: ${result.status === 'fulfilled' ? result.value : 'FAULT'}`;
    });
    timeline.push(lines.join('\n    at the same moment '));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    await learnWinners({ ...world, caller: new Caller(stage) });
  }

  /** The second act. Acts on the same subject come first, because they race. */
  private companion(world: World, subject: Subject): (Draw & { subject: Subject })[] {
    if (isAlone(this.first.act, subject)) return [];
    const able = this.others.filter(({ act }) => act.on(world).length > 0);
    const rival = able.find(({ act }) => act.on(world).includes(subject) && !isAlone(act, subject));
    if (rival) return [{ ...rival, subject }];
    return able
      .map((draw) => ({ ...draw, subject: subjectOf(world, draw) }))
      .filter((draw) => !isAlone(draw.act, draw.subject))
      .slice(0, 1);
  }
}

const isAlone = (act: Act, subject: Subject): boolean => act.isAlone ?? act.isAloneWith?.(subject) ?? false;

function actThat(does: string): Act {
  const act = acts.find((one) => one.does === does);
  if (!act) throw new Error(`no act has the words "${does}"`);
  return act;
}

/** An act of a script. It is never skipped, and its result must be the one that the script is about. */
function scriptedStep([does, result, die = 0]: ScriptedAct): fc.AsyncCommand<World, Run> {
  const step = new Step({ act: actThat(does), subjectDie: 0, die }, 'once', []);
  return {
    check: () => true,
    async run(world, run) {
      demand(step.check(world), 'the script can be played', `the books have no subject for "${does}"`);
      await step.run(world, run);
      const line = run.timeline.at(-1)!;
      demand(result.test(line.slice(line.indexOf(': ') + 2)), 'the script can be played', `${result} does not fit`);
    },
  };
}

export const planOfScript = ({ features, acts }: Script): Plan => [
  { ...plainFeatures, ...features },
  acts.map(scriptedStep),
];

/** The newest subject is the most likely one, so that several acts meet in one order. */
function subjectOf(world: World, { act, subjectDie }: Draw): Subject {
  const subjects = act.on(world);
  return subjects.at(-1 - (Math.max(0, subjectDie - 5) % subjects.length))!;
}

const anyRepetition = fc.constantFrom<Repetition>('once', 'once', 'once', 'once', 'twice', 'twice at once');

function stepOf(anyAct: fc.Arbitrary<Act>): fc.Arbitrary<Step> {
  const anyDraw = fc.record({ act: anyAct, subjectDie: fc.nat(17), die: fc.nat(59) });
  const anyOthers = fc.option(fc.array(anyDraw, { minLength: 4, maxLength: 4 }), { freq: 2, nil: [] });
  return fc.tuple(anyDraw, anyRepetition, anyOthers).map((parts) => new Step(...parts));
}

const anyStep = stepOf(fc.oneof(...acts.map((act) => ({ weight: act.weight * 10, arbitrary: fc.constant(act) }))));
const stepsOf = (minLength: number, maxLength: number, ...some: Act[]): fc.Arbitrary<Step[]> =>
  fc.array(stepOf(fc.constantFrom(...some)), { minLength, maxLength });

/** Most acts need orders, so a walk of a raffle first goes through its stages, and some winners pay. */
function anyRaffleStart(): fc.Arbitrary<Step[]> {
  const { enter, change, takeBack, block, bypass, close, draw } = raffleActs;
  const stock = actThat('an operator changes the stock of %');
  return fc
    .tuple(
      stepsOf(1, 1, enter),
      stepsOf(0, 5, change, change, takeBack, block, bypass, stock),
      stepsOf(1, 1, close),
      stepsOf(0, 2, takeBack, block, bypass, stock),
      stepsOf(1, 1, draw),
      stepsOf(
        1,
        5,
        actThat('the buyer pays %'),
        actThat('the buyer or the support cancels %'),
        actThat('the buyer pays %'),
      ),
    )
    .map((stages) => stages.flat());
}

/** A new one for each walk, because the arbitrary of commands stores which steps were played. */
export const anyPlan = (): fc.Arbitrary<Plan> =>
  fc
    .tuple(
      fc.commands<World, Run, false>([anyStep], { maxCommands: stepsMax, size: 'max' }),
      anyFeatures,
      anyRaffleStart(),
    )
    .map(([steps, features, start]) => [features, features.mode === 'race' ? steps : [...start, ...steps]] as const);

/** Opens a sale, plays the steps, and compares the records with the platform, except with audit and verifier. */
export async function walk(stage: Stage, [features, steps]: Plan): Promise<Outcome> {
  const run: Run = { stage, timeline: [`the sale has ${describeFeatures(features)}`], played: [] };
  const outcome = { ...run, violations: [] as Violation[], reached: [] as Reached[], prove: () => Promise.resolve() };
  const note = (error: Error): void =>
    void outcome.violations.push(
      error instanceof Violation ? error : new Violation('the walk runs', String(error.stack)),
    );
  try {
    const world = await openWorld(stage, features, outcome.reached);
    await fc.asyncModelRun(() => ({ model: world, real: run }), steps);
    await runPhases(closingPhases, stage, world, outcome);
    outcome.prove = () => runPhases(provingPhases, stage, world, outcome).catch(note);
    if (features.purge)
      return Object.assign(outcome, { purge: () => runPhases([purgeFirstSession], stage, world, outcome).catch(note) });
  } catch (error) {
    note(error as Error);
  }
  return outcome;
}
