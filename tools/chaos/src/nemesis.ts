import type { Arena } from './arena.js';
import { causes } from './causes.js';
import { crash, type Staging } from './crash-step.js';
import { faultKind } from './faults.js';
import { servesAfterMs, type Entrant } from './ranked/entrant.js';
import type { Step } from './schedule.js';
import { loseMessages } from './server-faults.js';

/** The result of one fault. `sellsAfterMs` counts from the recovery of the affected part; null: no buyer got a unit. */
export interface Struck {
  readonly step: Step;
  readonly atMs: number;
  readonly awayMs: number;
  readonly sellsAfterMs: number | null;
  /** The same for a buyer in the queue. */
  readonly servesAfterMs: number | null;
  /** For crashes: whether the process died at its crash point. */
  readonly hit?: boolean;
  /** Why the fault could not be caused. */
  readonly failed?: string;
}

/** Reports when units were sold. */
export interface Shop {
  /** Milliseconds from `sinceMs` (epoch) to the first 202 for a request sent after it; null: none yet. */
  sellsAfterMs(sinceMs: number): number | null;
}

/** If nothing is sold within this time after a recovery, the platform counts as unable to sell. */
const sellsWithinMs = 180_000;
const pollMs = 20;

/** Causes one fault after another, and after each waits until the platform sells again, both directly and through the queue. */
export class Nemesis implements Staging {
  readonly struck: Struck[] = [];
  /** How many faults it has been given so far, including second tries. */
  planned = 0;
  /** The current phase, for the progress line. */
  now = '';
  messagesLostAtMs: number | null = null;
  /** Messages that must end as dead letters. */
  poisoned = 0;
  readonly startedAtMs = Date.now();

  constructor(
    private readonly arena: Arena,
    private readonly shop: Shop,
    private readonly queue: readonly Entrant[],
    readonly withdrawSale: () => Promise<void>,
  ) {}

  async loseMessages(): Promise<void> {
    const lost = await loseMessages(this.arena);
    this.messagesLostAtMs = Date.now();
    if (lost === 0) throw new Error('there was no message to lose');
  }

  /** Runs the steps in order, unless the run is stopped. */
  async run(steps: readonly Step[]): Promise<void> {
    this.planned += steps.length;
    for (const step of steps) {
      if (this.arena.pauses.stopped) return;
      this.struck.push(await this.take(step));
    }
  }

  private async take(step: Step): Promise<Struck> {
    this.now = nameOf(step);
    const begunAtMs = Date.now();
    const outcome = await this.strike(step).catch((error: unknown) => ({ failed: (error as Error).message }));
    const backAtMs = Date.now();
    this.now = `${nameOf(step)}, waiting for a sale`;
    const sellsAfterMs = await this.untilKnown(() => this.shop.sellsAfterMs(backAtMs));
    await this.arena.pauses.sleep(step.pauseMs);
    this.now = `${nameOf(step)}, waiting for the queue`;
    return {
      step,
      atMs: begunAtMs - this.startedAtMs,
      awayMs: backAtMs - begunAtMs,
      sellsAfterMs,
      servesAfterMs: await this.untilKnown(() => servesAfterMs(this.queue, backAtMs)),
      ...outcome,
    };
  }

  private async strike(step: Step): Promise<Pick<Struck, 'hit' | 'failed'>> {
    if (step.fault === 'crash') return { hit: await crash(this.arena, this, step) };
    if (step.fault === 'broker-loses-messages') await this.loseMessages();
    else {
      const result = await causes[step.fault](this.arena, step);
      if (step.fault === 'messages-poison') this.poisoned += result as number;
    }
    return {};
  }

  private untilKnown(read: () => number | null): Promise<number | null> {
    return this.arena.pauses.poll(read, (ms) => ms !== null, { everyMs: pollMs, withinMs: sellsWithinMs });
  }
}

/** A short description of a step. */
export function nameOf({ fault, target, point, nth, by, skewMs, lastsMs }: Step): string {
  const what =
    point === undefined ? fault : `${fault} at ${point}${nth !== undefined && nth > 1 ? ` (passage ${nth})` : ''}`;
  const wrong =
    skewMs === undefined ? undefined : `${Math.abs(skewMs / 1000).toFixed(0)} s ${skewMs < 0 ? 'behind' : 'ahead'}`;
  return [what, target, by, wrong, lastsMs > 0 ? `${(lastsMs / 1000).toFixed(1)} s` : undefined]
    .filter((part) => part !== undefined)
    .join(' · ');
}

/**
 * The time within which a buyer must get a unit after a fault. If a process dies while Redis is loaded again, the limit for a Redis that
 * lost its data applies.
 */
function limitMsOf({ fault, by }: Step): number {
  return (
    Math.max(...[fault, by].flatMap((name) => (name === undefined ? [] : faultKind(name).sellsWithinSeconds))) * 1_000
  );
}

/** Names the fault once for each way of selling that never resumed after it. */
export const neverSoldAfter = (struck: Struck): string[] => [
  ...(struck.sellsAfterMs === null ? [nameOf(struck.step)] : []),
  ...(struck.servesAfterMs === null ? [`${nameOf(struck.step)}, in the queue`] : []),
];

/** Whether selling resumed later than the limit for this fault. */
export function isLate({ step, sellsAfterMs }: Struck): boolean {
  return sellsAfterMs === null || sellsAfterMs > limitMsOf(step);
}
