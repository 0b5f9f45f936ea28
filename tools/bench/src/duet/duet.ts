import { setTimeout as pause } from 'node:timers/promises';

/** Keeps a measurement in step with the same measurement of another version. Both sides must make the same calls. */
export interface Duet {
  /**
   * Waits until the other side is here too. The sides take turns to continue first.
   * @param place for meetings that wait at the same time: each has its own number
   */
  meet(place?: number): Promise<void>;
  /** Like {@link meet}. @returns whether both sides say yes */
  agree(yes: boolean): Promise<boolean>;
  /** Waits until both sides are done, and their services have processed the messages that were still under way. */
  settle(): Promise<void>;
}

/** Consumers take their messages in batches, at least every half second, and one message may cause another. */
const settleMs = 1_000;

/**
 * Plays both sides at the same time, and waits until both have ended, so that each can undo its changes.
 * @throws the first failure. The other side then fails at its next meeting, as both do if `signal` is aborted.
 */
export async function playDuet<S, T>(
  sides: readonly [S, S],
  play: (side: S, duet: Duet) => Promise<T>,
  signal: AbortSignal,
): Promise<T[]> {
  const meetings = new Meetings();
  const stop = (): void => meetings.end(new Error('stopped'));
  if (signal.aborted) stop();
  signal.addEventListener('abort', stop, { once: true });
  const failures: unknown[] = [];
  const played = sides.map(async (side, nth) => {
    const duet: Duet = {
      meet: async (place = -1) => void (await meetings.arrive(nth, place, true)),
      agree: async (yes) => await meetings.arrive(nth, -1, yes),
      settle: () => duet.meet().then(() => pause(settleMs)),
    };
    try {
      return [await play(side, duet)];
    } catch (error) {
      failures.push(error);
      return [];
    } finally {
      meetings.end(new Error('the other side of the duet has ended'));
    }
  });
  const results = await Promise.all(played);
  signal.removeEventListener('abort', stop);
  if (failures.length > 0) throw failures[0];
  return results.flatMap((result) => result);
}

interface Arrival {
  readonly yes: boolean;
  readonly resolve: (yes: boolean) => void;
  readonly reject: (reason: Error) => void;
}

class Meetings {
  private readonly waiting = new Map<number, Arrival>();
  private held = 0;
  private ended: Error | null = null;

  arrive(side: number, place: number, yes: boolean): Promise<boolean> {
    return new Promise((resolve, reject) => {
      if (this.ended) return reject(this.ended);
      const arrival = { yes, resolve, reject };
      const other = this.waiting.get(place);
      if (!other) return void this.waiting.set(place, arrival);
      this.waiting.delete(place);
      const inOrder = leaderOf(this.held++) === side ? [arrival, other] : [other, arrival];
      // Later, because the side that has just arrived does not await its promise yet, and so would always be second.
      queueMicrotask(() => inOrder.forEach((one) => one.resolve(yes && other.yes)));
    });
  }

  end(reason: Error): void {
    this.ended ??= reason;
    for (const { reject } of this.waiting.values()) reject(this.ended);
    this.waiting.clear();
  }
}

/**
 * The side that continues first: 0 1 1 0 1 0 0 1 …, the Thue–Morse sequence. It has no period, so work that comes at every second or
 * fourth meeting does not always hit the same side.
 */
const leaderOf = (meeting: number): number => meeting.toString(2).replaceAll('0', '').length % 2;
