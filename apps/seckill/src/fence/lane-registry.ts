import { accountOfHolder, hash32, type LaneLoad } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { backOffDelay } from '@floodgate/platform';
import { lanesClosed } from '../metrics.js';
import type { LaneView } from '../stock/stock-update.store.js';
import { keysOf, type LaneKeys } from '../stock/lane-keys.js';

/** If a load shows no progress for this time, it counts as lost, for example because its message is a dead letter. */
const loadWaitMs = 30_000;
/** The wait doubles with each lost load, up to this time. */
const loadWaitMaxMs = 240_000;

/** What this process knows about one lane. */
export class Lane {
  readonly keys: LaneKeys;
  /** The lane's epoch in Redis at the last check. 0 before the first check. */
  epoch = 0;
  /** Whether this process sells from the lane. Only a check of the fence sets it to true. */
  open = false;
  /** Whether the last check found no fault. */
  sound = false;
  /** Whether the lane's server did not answer at the last check, although other servers of the cluster did. */
  away = false;
  /** The lane may sell only with a later epoch than this. */
  distrustedEpoch = 0;
  /** The lane's epoch in Postgres, and the epoch with which it was last loaded. Both come from the order service. */
  orderedEpoch = 0;
  loadedEpoch = 0;
  /** Since when this process waits until the lane is loaded with `orderedEpoch`, in monotonic milliseconds. */
  waitingSinceMs: number | null = null;
  /** How many loads were replaced by a later epoch before they were finished, since the lane was last open. */
  loadsInVain = 0;
  /** Whether the order service has ever listed the lane. If a later list does not have it, the sale was archived. */
  listed = false;
  /** The sale's state as the order service last reported it. */
  ordered: Pick<LaneLoad, 'version' | 'state' | 'closesAtMs'> | null = null;
  /** The lane's data as last read from Redis. It is kept even after Redis has lost the lane. */
  view: LaneView | null = null;
  /** When the stock was last read completely, in monotonic milliseconds. */
  stockReadAtMs = Number.NEGATIVE_INFINITY;
  /** The server's `WriteMark` before a read of the lane, and before a complete read of its stock. */
  mark: string | null = null;
  stockMark: string | null = null;
  /** The stock has not changed, nor the lane opened, since this time, by Redis's clock. */
  changedAtMs = 0;
  /** Whether this process has looked for the lane in Redis yet. */
  checked = false;
  /** Whether Redis had the lane at the last check. */
  present = false;
  /** Hashes of the accounts that got a reservation, in order, since the load `admittedLoad`. Redis may have more. */
  admittedLoad = '';
  admittedHashes: number[] = [];
  /**
   * The number of reservations whose message was not confirmed, at the last run of the relay, and the time of the oldest in monotonic
   * milliseconds.
   */
  relay: { length: number; oldestAtMs: number | null } = { length: 0, oldestAtMs: null };
  /**
   * Since when reservations wait for Postgres, by Redis's clock; null if none does. Each read of the lane updates it. It leaves out single
   * reservations that newer ones have overtaken.
   */
  undecidedSinceMs: number | null = null;
  /** When the oldest reservation was made that Postgres has not decided, by Redis's clock. The reaper updates it. */
  unconfirmedSinceMs: number | null = null;

  constructor(
    readonly saleId: string,
    readonly lane: number,
  ) {
    this.keys = keysOf(saleId, lane);
  }

  get name(): string {
    return `${this.saleId}:${this.lane}`;
  }

  applyView(view: LaneView): void {
    // A changed `load` or `beats` means that the load makes progress, so the wait begins again.
    if (view.load !== this.view?.load || view.beats !== this.view.beats) this.waitingSinceMs = null;
    if (!this.open || view.items !== this.view?.items) this.changedAtMs = view.nowMs;
    this.view = view;
    this.present = true;
    this.epoch = view.epoch;
    // Postgres decides reservations in their order, so the oldest undecided one is newer than the newest decided one.
    this.undecidedSinceMs = view.undecided > 0 ? Math.max(view.judgedAtMs, this.undecidedSinceMs ?? view.nowMs) : null;
    if (view.selling) this.loadedEpoch = Math.max(this.loadedEpoch, view.epoch);
    if (view.load !== this.admittedLoad) {
      if (view.admittedFrom !== 0) return; // these accounts were read for an earlier load; the next check reads them from the start
      this.admittedLoad = view.load;
      this.admittedHashes = [];
    }
    // Skips the accounts that a parallel check has already added.
    const known = this.admittedHashes.length - view.admittedFrom;
    if (known < 0) return;
    for (const account of view.accounts.slice(known)) this.admittedHashes.push(hash32(accountOfHolder(account)));
  }

  /** Records that Redis does not have the lane, because it was never loaded or is lost. */
  applyMissing(): void {
    this.present = false;
    this.sound = false;
  }

  /** Applies the data about the lane from the order service. */
  applyOrdered(ordered: Pick<LaneLoad, 'epoch' | 'version' | 'state' | 'closesAtMs'> & { loadedEpoch: number }): void {
    this.ordered = ordered;
    if (ordered.epoch !== this.orderedEpoch) {
      if (this.waitingSinceMs !== null) this.loadsInVain++;
      this.waitingSinceMs = null;
    }
    this.orderedEpoch = Math.max(this.orderedEpoch, ordered.epoch);
    this.loadedEpoch = Math.max(this.loadedEpoch, ordered.loadedEpoch);
    if (this.epoch < this.orderedEpoch) this.open = false;
  }

  /**
   * Whether the load with `orderedEpoch` counts as lost, so that another one must be requested. The wait begins with the first call, and
   * again whenever the load makes progress. It doubles after each lost load. Otherwise, if many loads are queued, each would be replaced by
   * a new epoch before its turn.
   * @param nowMs monotonic
   */
  hasWaitedTooLong(nowMs: number): boolean {
    if (this.orderedEpoch === 0) return false;
    this.waitingSinceMs ??= nowMs;
    return nowMs - this.waitingSinceMs > backOffDelay(this.loadsInVain + 1, loadWaitMs, loadWaitMaxMs);
  }

  applyOpened(): void {
    this.waitingSinceMs = null;
    this.loadsInVain = 0;
  }
}

/** All lanes that this process knows. */
@Injectable()
export class LaneRegistry {
  private readonly sales = new Map<string, Map<number, Lane>>();

  constructor() {
    lanesClosed.read = () => [[{}, this.all().filter((lane) => !lane.open).length]];
  }

  get(saleId: string, lane: number): Lane | undefined {
    return this.sales.get(saleId)?.get(lane);
  }

  obtain(saleId: string, lane: number): Lane {
    const lanes = this.sales.getOrInsertComputed(saleId, () => new Map());
    return lanes.getOrInsertComputed(lane, () => new Lane(saleId, lane));
  }

  remove({ saleId, lane }: Lane): void {
    const lanes = this.sales.get(saleId);
    if (lanes?.delete(lane) && lanes.size === 0) this.sales.delete(saleId);
  }

  all(): Lane[] {
    const all: Lane[] = [];
    for (const lanes of this.sales.values()) all.push(...lanes.values());
    return all;
  }

  ofSale(saleId: string): Lane[] {
    return [...(this.sales.get(saleId)?.values() ?? [])];
  }

  /** The longest `behindMs` of the lanes that Redis has. */
  behindMs(): number {
    return Math.max(0, ...this.all().map((lane) => (lane.present ? (lane.view?.behindMs ?? 0) : 0)));
  }
}
