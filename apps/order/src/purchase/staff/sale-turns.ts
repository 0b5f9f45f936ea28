import { refuse, type Refusal } from '@floodgate/contracts';

/** Less than half of the pool. More would mostly wait for the lock of the same lane. */
export const turnsPerSale = 4;
/** After this time the gateway has answered 503, and the caller repeats its request. */
export const waitMaxMs = 3_000;
/** If a request has waited this long, the newest ones go first: only their callers will still be there for the response. */
export const backlogMs = 1_000;

interface Waiting {
  readonly sinceMs: number;
  readonly resolve: (hasTurn: boolean) => void;
}

interface Turns {
  running: number;
  readonly waiting: Waiting[];
}

/**
 * Limits how many requests work on one sale at a time. Without a limit, a burst fills the pool, every request times out,
 * and the repetitions keep it so.
 */
export class SaleTurns {
  private readonly sales = new Map<string, Turns>();

  /** @param now monotonic milliseconds */
  constructor(private readonly now: () => number = () => performance.now()) {}

  /** Runs `work` when it is its turn. Refuses with OVERLOADED, and does nothing, if that comes too late. */
  async take<T>(saleId: string, work: () => Promise<T>): Promise<T | Refusal> {
    const turns = this.sales.get(saleId) ?? { running: 0, waiting: [] };
    this.sales.set(saleId, turns);
    if (turns.running < turnsPerSale) turns.running++;
    else if (!(await this.wait(turns))) return refuse('OVERLOADED', 'too-many-requests');
    try {
      return await work();
    } finally {
      const next = this.nextOf(turns);
      if (next) next.resolve(true);
      else if (--turns.running === 0) this.sales.delete(saleId);
    }
  }

  private wait({ waiting }: Turns): Promise<boolean> {
    return new Promise((resolve) => waiting.push({ sinceMs: this.now(), resolve }));
  }

  /** Refuses those who have waited too long, and takes one of the others from the list. */
  private nextOf({ waiting }: Turns): Waiting | undefined {
    const longestWaitMs = (): number => (waiting[0] ? this.now() - waiting[0].sinceMs : 0);
    while (longestWaitMs() >= waitMaxMs) waiting.shift()!.resolve(false);
    return longestWaitMs() < backlogMs ? waiting.shift() : waiting.pop();
  }
}
