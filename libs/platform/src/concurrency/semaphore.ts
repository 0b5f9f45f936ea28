interface Patience {
  /** A caller gives up after waiting this long. Default: never. */
  waitMaxMs?: number;
  /** Once a caller has waited this long, the newest ones go first (adaptive LIFO). Default: never. */
  backlogMs?: number;
}

interface Slots {
  used: number;
  readonly waiting: { sinceMs: number; resolve: (hasSlot: boolean) => void; timer?: NodeJS.Timeout }[];
  /** These are served before all who are `waiting`. */
  readonly preferred: (() => void)[];
}

/** Lets at most `limit` callers hold a slot at the same time. Each key has its own slots. */
export class Semaphore {
  private readonly keys = new Map<string, Slots>();

  constructor(
    public limit: number,
    private readonly patience: Patience = {},
  ) {}

  /** Resolves to false if no slot became free in time. Otherwise the caller must {@link release} its slot. */
  acquire(key = ''): Promise<boolean> {
    const slots = this.slotsOf(key);
    const { waitMaxMs } = this.patience;
    return new Promise((resolve) => {
      // All callers have the same timeout, so the one that expires is always the oldest.
      const timer = waitMaxMs ? setTimeout(() => slots.waiting.shift()!.resolve(false), waitMaxMs) : undefined;
      slots.waiting.push({ sinceMs: performance.now(), resolve, timer });
      this.serve(slots);
    });
  }

  /** Like {@link acquire}, but gets the next free slot, however long that takes. */
  acquireNext(key = ''): Promise<void> {
    const slots = this.slotsOf(key);
    return new Promise((resolve) => {
      slots.preferred.push(resolve);
      this.serve(slots);
    });
  }

  release(key = ''): void {
    const slots = this.keys.get(key)!;
    slots.used--;
    this.serve(slots);
    if (slots.used === 0) this.keys.delete(key);
  }

  private slotsOf(key: string): Slots {
    return this.keys.getOrInsert(key, { used: 0, waiting: [], preferred: [] });
  }

  private serve(slots: Slots): void {
    const { waiting, preferred } = slots;
    while (preferred[0] && slots.used < this.limit) {
      slots.used++;
      preferred.shift()!();
    }
    while (waiting[0] && slots.used < this.limit) {
      const isBacklog = performance.now() - waiting[0].sinceMs >= (this.patience.backlogMs ?? Infinity);
      const next = isBacklog ? waiting.pop()! : waiting.shift()!;
      slots.used++;
      clearTimeout(next.timer);
      next.resolve(true);
    }
  }
}
