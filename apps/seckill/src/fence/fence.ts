import { createLogger, errorText, InfrastructureError } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { StockUpdateStore, type LaneView } from '../stock/stock-update.store.js';
import { LoadStore } from '../stock/load.store.js';
import { RedisClock } from './redis-clock.js';
import { LaneRegistry, type Lane } from './lane-registry.js';
import { RedisLink, type WriteMark } from './redis-link.js';
import { suspicions } from '../metrics.js';

// The most admitted accounts to read in one step, about 100 kB. A lane with more accounts is read in several steps.
const admittedPage = 5_000;
/**
 * After this time a lane's stock is read again even if Redis reports no change, because an operator or another release may have changed the
 * stock without reporting that.
 */
const stockKeptMs = 10_000;
/** From this many lanes on, it pays to ask Redis first whether anything at all has been written. */
const manyLanes = 8;

interface CheckFacts {
  whole: boolean;
  generation: number;
  suspicions: number;
  runId: string;
  knowsScript: boolean;
  /** From before the lane is read. */
  mark: WriteMark | null;
}

/**
 * Stops this process from selling while Redis may have lost data. A lane is open only if the last check over the current connection found
 * all of this: Redis marks the lane as selling; the server has not restarted since the lane was loaded; Redis has the selling script, which
 * is sent only when lanes are loaded; the lane's epoch is not older than the one in Postgres. Any sign of lost data closes all lanes of
 * this process at once. The next check opens them again, or finds that they must be rebuilt.
 */
@Injectable()
export class Fence {
  private readonly logger = createLogger('fence');
  private readonly onClosed: (() => void)[] = [];
  private lastReason = '';
  private suspicionCount = 0;

  constructor(
    private readonly link: RedisLink,
    private readonly lanes: LaneRegistry,
    private readonly stockUpdates: StockUpdateStore,
    private readonly loads: LoadStore,
    private readonly clock: RedisClock,
  ) {
    link.whenLost(() => this.suspect('redis-lost'));
  }

  /** Closes every lane until the next check. Call this whenever Redis may have lost data. */
  suspect(reason: string): void {
    this.suspicionCount++;
    suspicions.inc({ reason });
    const open = this.lanes.all().filter((lane) => lane.open);
    // Several requests may report the same fault at the same time. The first one has already closed the lanes.
    if (open.length === 0) return;
    for (const lane of open) lane.open = false;
    if (reason !== this.lastReason) this.logger.warn({ reason }, 'all lanes are closed until the next check');
    this.lastReason = reason;
    for (const listener of this.onClosed) listener();
  }

  /** As {@link suspect}, but this lane opens again only after a load with a later epoch. */
  distrust(lane: Lane, epoch: number, reason: string): void {
    lane.distrustedEpoch = Math.max(lane.distrustedEpoch, epoch);
    this.suspect(reason);
  }

  /** Closes only this lane until the next check, because another server of the cluster has it now. */
  pause(lane: Lane): void {
    this.setOpen(lane, false);
    for (const listener of this.onClosed) listener();
  }

  /** Registers a function that runs after lanes were closed. It must send the stock update and check the lanes. */
  whenClosed(listener: () => void): void {
    this.onClosed.push(listener);
  }

  /**
   * Reads lanes from Redis, and opens those that may sell. If only some lanes can be read, the others are closed, because their server is
   * down or their slot is moving to another server.
   * @param options `whole`: read the stock even if Redis reports no change
   * @throws InfrastructureError if Redis is down; this method then changes no lane, so the caller must close them
   */
  async check(lanes: readonly Lane[], { whole = false } = {}): Promise<void> {
    const asOf = { whole, generation: this.link.generation, suspicions: this.suspicionCount };
    const usesMark = !whole && lanes.length >= manyLanes;
    const found = await Promise.allSettled(
      this.link.servers.all().map(async (server) => ({
        server,
        runId: await this.link.runId(server),
        knowsScript: await this.loads.knowsSellingScript(server),
        mark: usesMark ? await this.link.writeMark(server) : null,
      })),
    );
    const states = new Map(found.flatMap((one) => (one.status === 'fulfilled' ? [[one.value.server, one.value]] : [])));
    const failure = found.find((one) => one.status === 'rejected');
    if (states.size === 0) throw failure?.reason ?? new InfrastructureError('no redis server is known');
    if (lanes.length === 0) this.clock.set(await this.stockUpdates.nowMs());
    const checks = await Promise.allSettled(
      lanes.map(async (lane) => {
        const state = states.get(this.link.servers.of(lane.keys.sale)!);
        if (state) await this.checkLane(lane, { ...asOf, ...state });
        return state !== undefined;
      }),
    );
    const failed = checks.filter((one) => one.status === 'rejected');
    if (lanes.length > 0 && failed.length === lanes.length) throw failed[0]!.reason;
    // Sets `away` only once, to the result of this check, because other checks of the same lanes may run at the same time.
    for (const [at, result] of checks.entries()) {
      const lane = lanes[at]!;
      lane.away = result.status === 'rejected' || !result.value;
      if (lane.away) this.setOpen(lane, false);
    }
  }

  /**
   * Returns a lane. If this process does not know the lane, it is read from Redis, because another instance may have just loaded it.
   * @throws InfrastructureError
   */
  async findLane(saleId: string, number: number): Promise<Lane | undefined> {
    const known = this.lanes.get(saleId, number);
    if (known) {
      // A new process gets the list of lanes up to a second before it first checks them, and buyers shouldn't be refused meanwhile.
      if (!known.checked) await this.check([known]).catch((error: unknown) => this.logger.debug(errorText(error)));
      return known;
    }
    const lane = this.lanes.obtain(saleId, number);
    await this.check([lane]);
    if (lane.present) return lane;
    if (!lane.ordered) this.lanes.remove(lane);
    return undefined;
  }

  /** All lanes of a sale that are in Redis, and those that this process knows although Redis has lost them. @throws InfrastructureError */
  async findLanes(saleId: string): Promise<Lane[]> {
    const first = await this.findLane(saleId, 0);
    await Promise.all(Array.from({ length: (first?.view?.lanes ?? 1) - 1 }, (_, at) => this.findLane(saleId, at + 1)));
    return this.lanes.ofSale(saleId);
  }

  private async checkLane(lane: Lane, now: CheckFacts): Promise<void> {
    for (;;) {
      const isStockOld = performance.now() - lane.stockReadAtMs > stockKeptMs && lane.stockMark !== now.mark?.text;
      const stock = now.whole || isStockOld ? null : lane.view;
      if (!stock) lane.stockReadAtMs = performance.now();
      const known = { load: lane.admittedLoad, count: lane.admittedHashes.length, stock };
      const { nowMs, view } =
        (stock && unchanged(lane, now.mark)) ?? (await this.stockUpdates.read(lane.keys, known, admittedPage));
      // After a reconnect the server may have restarted, so this result is not used.
      if (now.generation !== this.link.generation) return;
      this.clock.set(nowMs);
      lane.checked = true;
      lane.mark = now.mark?.text ?? null;
      if (!stock) lane.stockMark = now.mark?.text ?? null;
      if (!view) {
        lane.applyMissing();
        this.setOpen(lane, false);
        return;
      }
      lane.applyView(view);
      lane.sound =
        view.selling &&
        view.runId === now.runId &&
        now.knowsScript &&
        view.epoch > lane.distrustedEpoch &&
        view.epoch >= lane.orderedEpoch;
      // If data loss was suspected during this check, only the next check may open the lane.
      this.setOpen(lane, lane.sound && now.suspicions === this.suspicionCount);
      if (lane.admittedHashes.length >= view.admittedTotal) return;
    }
  }

  private setOpen(lane: Lane, open: boolean): void {
    if (open === lane.open) return;
    lane.open = open;
    if (open) lane.applyOpened();
    if (open) this.lastReason = '';
    this.logger.info({ lane: lane.name, epoch: lane.epoch }, open ? 'open' : 'closed');
  }
}

/** What Redis would answer, if nothing has been written to it since the lane was read. An undecided reservation ages without a write. */
function unchanged(lane: Lane, mark: WriteMark | null): { nowMs: number; view: LaneView } | null {
  const { view, open, admittedHashes } = lane;
  if (!open || !view || lane.mark !== mark?.text || view.undecided > 0 || admittedHashes.length < view.admittedTotal)
    return null;
  const nowMs = Math.max(mark.nowMs, view.nowMs);
  return { nowMs, view: { ...view, nowMs, admittedFrom: view.admittedTotal, accounts: [] } };
}
