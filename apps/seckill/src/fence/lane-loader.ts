import { queues, type Allotment, type ResponseOf, type LaneLoad, type MessageBody } from '@floodgate/contracts';
import {
  crashPoint,
  createLogger,
  deadLinkMs,
  errorText,
  InfrastructureError,
  mapAtOnce,
  Publisher,
  RequestClient,
} from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { setTimeout as wait } from 'node:timers/promises';
import { lanesLoaded } from '../metrics.js';
import { LoadStore } from '../stock/load.store.js';
import { RedisServers } from '../stock/redis-servers.js';
import { StockStore } from '../stock/stock.store.js';
import type { Lane } from './lane-registry.js';
import { StallTimeout } from './stall-timeout.js';

const rowsPage = 1_000;
const readTimeoutMs = 5_000;
/** This many lanes are loaded in parallel. While one waits for data from Postgres, Redis can work on another. */
const filledAtOnce = 4;
// Redis may have lost reservations that Postgres has not decided yet. If lanes opened at once, the units of these reservations would be
// sold a second time, and those buyers rejected later. So a rebuild waits until Postgres has decided them. If their number does not
// decrease, the rebuild stops waiting after this time, and opens the lanes. It is longer than the broker needs to detect a dead consumer
// and to deliver its messages to another consumer. These limits hold only with a broker: without it, the rebuild fails.
const drainStalledMs = deadLinkMs + 5_000;
const drainMaxMs = 120_000;
const drainPollMs = 100;
const reservationsPerMessageMax = 256;
/**
 * During a load, a lane's `beats` increase at this interval. Otherwise other processes would consider a long load lost and request another
 * one.
 */
const beatMs = 2_000;

export interface LaneToLoad {
  lane: Lane;
  load: LaneLoad;
}

/** A load that has begun. Redis stores its `token`, so that an older load of the same lane cannot continue. */
type BegunLoad = LaneToLoad & { token: string };

/** `selling`: lanes that sell now. `restarted`: lanes that were already loaded with this epoch, but Redis has restarted since. */
export interface LoadResult {
  selling: LaneToLoad[];
  restarted: LaneToLoad[];
}

/**
 * Loads lanes into Redis, for the first time or again. If a load stops at any point, it can simply be repeated, because each step starts
 * from zero or compares versions.
 */
@Injectable()
export class LaneLoader {
  private readonly logger = createLogger('lane-loader');

  constructor(
    private readonly loads: LoadStore,
    private readonly stock: StockStore,
    private readonly client: RequestClient,
    private readonly publisher: Publisher,
    readonly servers: RedisServers,
  ) {}

  /**
   * Loads lanes in four steps. 1. Closes every lane and writes its epoch. 2. Waits until Postgres has decided older reservations. 3. Counts
   * the reservations in Redis, and adds those of Postgres. 4. Sends the selling script to Redis, and opens the lanes.
   * @param newest returns the current lanes of the order service, so that a change during the load is not lost
   * @throws InfrastructureError, RequestError, PublishError: the caller must repeat the load
   */
  async load(
    reason: MessageBody<'load-lanes'>['reason'],
    lanes: readonly LaneToLoad[],
    newest: () => Promise<LaneLoad[]>,
  ): Promise<LoadResult> {
    const result: LoadResult = { selling: [], restarted: [] };
    const loading: BegunLoad[] = [];
    for (const each of lanes) {
      const { word, load: token } = await this.loads.begin(each.lane.keys, each.load);
      if (word === 'loading') loading.push({ ...each, token });
      else if (word !== 'older') result[word].push(each);
    }
    if (loading.length === 0) return result;
    crashPoint('rebuild.after-begin');
    const beating = setInterval(() => this.beat(loading), beatMs);
    try {
      result.selling.push(...(await this.carryOut(reason, loading, newest)));
    } finally {
      clearInterval(beating);
    }
    return result;
  }

  /** Steps 2 to 4 of {@link load}. @returns the lanes that sell now; the others were replaced by a later load */
  private async carryOut(
    reason: MessageBody<'load-lanes'>['reason'],
    loading: readonly BegunLoad[],
    newest: () => Promise<LaneLoad[]>,
  ): Promise<LaneToLoad[]> {
    const undecided = reason === 'rebuild' ? await this.drain() : 0;
    await mapAtOnce(loading, filledAtOnce, (each) => this.fill(each, each.token));
    crashPoint('rebuild.after-fill');
    await this.loads.loadSellingScript(await this.loads.withoutSellingScript(loading.map(({ lane }) => lane)));
    const states = new Map((await newest()).map((ordered) => [`${ordered.saleId}:${ordered.lane}`, ordered]));
    const selling: LaneToLoad[] = [];
    for (const each of loading) {
      const now = states.get(each.lane.name) ?? each.load;
      await this.stock.sync(each.lane.keys, [], allotmentsOf(now));
      if (now.leftovers) await this.stock.awaitLeftovers(each.lane.keys, now.leftovers);
      if (each.load.hasQueue || now.hasQueue) await this.stock.enforceQueue(each.lane.keys);
      const word = await this.loads.open(each.lane.keys, each.token, now, undecided * reservationsPerMessageMax);
      if (word === 'restarted') throw new InfrastructureError(`redis restarted while ${each.lane.name} was loaded`);
      if (word === 'selling') {
        selling.push(each);
        lanesLoaded.inc({ reason });
      }
    }
    crashPoint('rebuild.after-open');
    return selling;
  }

  private beat(loading: readonly BegunLoad[]): void {
    // Ignores errors: if Redis is down, the load itself fails and reports that.
    for (const { lane, token } of loading) this.loads.beat(lane.keys, token).catch(() => undefined);
  }

  /**
   * The lanes whose server does not have the selling script, because no lane was ever loaded there, or because the server has restarted.
   * @throws InfrastructureError
   */
  unsellable<L extends { keys: Lane['keys'] }>(lanes: readonly L[]): Promise<L[]> {
    return this.loads.withoutSellingScript(lanes);
  }

  /**
   * Reports loaded lanes to the order service. Lanes that were loaded earlier are reported again, because the first message may have been
   * lost.
   * @throws PublishError
   */
  async announce(lanes: readonly LaneToLoad[]): Promise<void> {
    for (const { load } of lanes)
      await this.publisher.publish('lane.loaded', { saleId: load.saleId, lane: load.lane, epoch: load.epoch });
  }

  private async fill({ lane, load }: LaneToLoad, token: string): Promise<void> {
    // If a later load has begun, this one can stop: the later load repeats all steps, and this token cannot open the lane.
    if ((await this.loads.recount(lane.keys, token)) === 'superseded') return;
    for (let page: Promise<ResponseOf<'read-rows'>> | null = this.rows(load, null); page;) {
      const { rows, next }: ResponseOf<'read-rows'> = await page;
      // Requests the next page while this page is applied.
      page = next === null ? null : this.rows(load, next);
      page?.catch(() => undefined); // the next round reports an error of this request
      await this.stock.sync(lane.keys, rows);
    }
  }

  private rows({ saleId, lane }: LaneLoad, after: string | null): Promise<ResponseOf<'read-rows'>> {
    return this.client.request('read-rows', { saleId, lane, after, limit: rowsPage }, { timeoutMs: readTimeoutMs });
  }

  /**
   * Waits until Postgres has decided all published reservations.
   * @returns how many messages with undecided reservations may be left: at least one, because a publisher may have one that is not in a
   * queue yet
   * @throws InfrastructureError if the broker is away. It may have promised reservations, whose units the lane would sell again by HTTP
   */
  private async drain(): Promise<number> {
    const timeout = new StallTimeout(drainStalledMs, drainMaxMs, performance.now());
    let undecided = 1;
    for (let quiet = 0; ;) {
      try {
        const counts = await this.client.requestAll('count-unjudged', {}, isComplete);
        const messages = counts.reduce((sum, { placeOrderMessages }) => sum + placeOrderMessages, 0);
        timeout.progress(messages, performance.now());
        undecided = Math.max(1, messages);
        quiet = messages === 0 ? quiet + 1 : 0;
        // Both of two successive counts must be zero, because during one count a message may move from one instance to another.
        if (quiet === 2) return undecided;
      } catch (error) {
        quiet = 0;
        undecided = Math.max(undecided, queues['order.place-order'].prefetch); // the most messages of one silent instance
        this.logger.warn(`the number of undecided reservations is unknown: ${errorText(error)}`);
      }
      if (this.client.fallback.watch.isAway)
        throw new InfrastructureError('lanes stay closed until the broker is back');
      if (timeout.isOver(performance.now())) {
        this.logger.warn({ unjudged: undecided }, 'lanes open before Postgres has decided all reservations');
        return undecided;
      }
      await wait(drainPollMs);
    }
  }
}

/** Whether all instances that consume the queue have answered. If there are none, the queue has no leader, and its length is unknown. */
function isComplete(all: readonly ResponseOf<'count-unjudged'>[]): boolean {
  const instances = Math.max(...all.map((one) => one.instances));
  return instances > 0 && all.filter(({ consumes }) => consumes).length >= instances;
}

/** The allotments that have changed since the lane was created. Version 0 means that there was no change. */
const allotmentsOf = ({ items }: LaneLoad): Allotment[] =>
  items.flatMap(({ itemId, allotment, allotmentVersion = 0 }) =>
    allotmentVersion > 0 ? [{ itemId, allotment, version: allotmentVersion }] : [],
  );
