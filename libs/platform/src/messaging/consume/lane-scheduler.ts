/** What one lane or one sale may take from the others in a process. */
export const laneShares = {
  /** Handler calls at the same time. Each needs a connection, and requests and jobs need the rest of a pool of ten. */
  callsMax: 6,
  callsOfSaleMax: 3,
  /** A call that takes longer is slow, and other lanes no longer wait for it. The largest call takes about 60 ms. */
  slowMs: 400,
  /** Messages that wait behind slow calls. More would fill the prefetch, and the broker would deliver nothing for other lanes. */
  stalledMax: 64,
};

export interface LaneWork<T> {
  laneOf(message: T): { saleId: string; lane: number };
  /** One call gets messages up to `sizeMax`, and at least one. */
  sizeOf(message: T): number;
  sizeMax: number;
  /** Settles messages of one lane. */
  handle(messages: T[]): Promise<void>;
  /** Settles messages of one lane without handling them: they must come again later. */
  postpone(messages: T[]): Promise<void>;
}

interface Lane<T> {
  readonly name: string;
  readonly saleId: string;
  waiting: Entry<T>[];
  call: 'none' | 'running' | 'slow';
}

interface Entry<T> {
  readonly message: T;
  readonly lane: Lane<T>;
  readonly batch: Batch<T>;
}

interface Batch<T> {
  readonly open: Set<Entry<T>>;
  readonly errors: unknown[];
  readonly stepAside: () => void;
  readonly end: () => void;
}

/**
 * Handles the messages of different lanes at the same time, and those of one lane in their order. A slow lane keeps only its
 * {@link laneShares}; its further messages are postponed, so that the messages behind them in the queue can arrive.
 */
export class LaneScheduler<T> {
  /** Lanes with a call or with waiting messages. The first has waited longest for its next call. */
  private readonly lanes = new Map<string, Lane<T>>();
  private readonly calling = new Set<Lane<T>>();
  /** Batches that have not stepped aside. */
  private readonly leading = new Set<Batch<T>>();

  constructor(private readonly work: LaneWork<T>) {}

  /**
   * Resolves when all these messages are settled. After an error, those that still wait are left out, and the promise rejects.
   * @param stepAside is called once, if all unsettled messages wait for slow calls: the next batch should not wait for them
   */
  async run(messages: readonly T[], stepAside: () => void): Promise<void> {
    if (messages.length === 0) return;
    const { promise: ended, resolve: end } = Promise.withResolvers<void>();
    const batch: Batch<T> = { open: new Set(), errors: [], stepAside, end };
    for (const message of messages) {
      const entry = { message, lane: this.laneOf(message), batch };
      entry.lane.waiting.push(entry);
      batch.open.add(entry);
    }
    this.leading.add(batch);
    this.review();
    await ended;
    if (batch.errors.length > 0) throw batch.errors[0];
  }

  private laneOf(message: T): Lane<T> {
    const { saleId, lane } = this.work.laneOf(message);
    const name = `${saleId}/${lane}`;
    return this.lanes.getOrInsert(name, { name, saleId, waiting: [], call: 'none' });
  }

  private review(): void {
    for (const lane of this.lanes.values()) {
      if (lane.call !== 'none') continue;
      if (lane.waiting.length === 0) this.lanes.delete(lane.name);
      else if (this.blockersOf(lane).length === 0) void this.call(lane);
    }
    if (![...this.calling].some(isSlow)) return;
    const stalled = new Set([...this.lanes.values()].filter((lane) => this.isStalled(lane)));
    this.postponeSurplus([...stalled]);
    for (const batch of this.leading) {
      if (![...batch.open].every(({ lane }) => stalled.has(lane))) continue;
      this.leading.delete(batch);
      batch.stepAside();
    }
  }

  /** The lanes of which one must end its call before this lane can begin one. */
  private blockersOf(lane: Lane<T>): Lane<T>[] {
    if (lane.call !== 'none') return [lane];
    const all = [...this.calling];
    const ofSale = all.filter(({ saleId }) => saleId === lane.saleId);
    if (ofSale.length >= laneShares.callsOfSaleMax) return ofSale;
    return all.length >= laneShares.callsMax ? all : [];
  }

  private isStalled(lane: Lane<T>): boolean {
    const blockers = this.blockersOf(lane);
    return blockers.length > 0 && blockers.every(isSlow);
  }

  private postponeSurplus(stalled: readonly Lane<T>[]): void {
    const share = Math.floor(laneShares.stalledMax / stalled.length);
    for (const lane of stalled) {
      const surplus = lane.waiting.splice(share);
      if (surplus.length > 0)
        void this.settle(surplus, (messages) => this.work.postpone(messages)).then(() => this.review());
    }
  }

  private async call(lane: Lane<T>): Promise<void> {
    let size = 0;
    const fitting = lane.waiting.findIndex(({ message }) => (size += this.work.sizeOf(message)) > this.work.sizeMax);
    const entries = lane.waiting.splice(0, fitting === -1 ? lane.waiting.length : Math.max(1, fitting));
    lane.call = 'running';
    this.calling.add(lane);
    const timer = setTimeout(() => {
      lane.call = 'slow';
      this.review();
    }, laneShares.slowMs);
    await this.settle(entries, (messages) => this.work.handle(messages));
    clearTimeout(timer);
    lane.call = 'none';
    this.calling.delete(lane);
    this.lanes.delete(lane.name);
    this.lanes.set(lane.name, lane);
    this.review();
  }

  /** Never rejects: an error goes to the batches of these entries. */
  private async settle(entries: readonly Entry<T>[], how: (messages: T[]) => Promise<void>): Promise<void> {
    const batches = new Set(entries.map(({ batch }) => batch));
    try {
      await how(entries.map(({ message }) => message));
    } catch (error) {
      for (const batch of batches) this.abort(batch, error);
    }
    for (const entry of entries) entry.batch.open.delete(entry);
    for (const batch of batches) {
      if (batch.open.size > 0) continue;
      this.leading.delete(batch);
      batch.end();
    }
  }

  /** The error is an outage, so each further call would only wait for the same time-out. */
  private abort(batch: Batch<T>, error: unknown): void {
    batch.errors.push(error);
    for (const lane of this.lanes.values()) {
      for (const entry of lane.waiting) batch.open.delete(entry);
      lane.waiting = lane.waiting.filter((entry) => entry.batch !== batch);
    }
  }
}

const isSlow = ({ call }: Lane<unknown>): boolean => call === 'slow';
