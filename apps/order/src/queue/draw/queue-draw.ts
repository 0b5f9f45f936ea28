import { drawKey, drawSeed, isRehearsal, roundFrom, type BeaconRound } from '@floodgate/contracts';
import {
  counter,
  createLogger,
  Database,
  inTurn,
  Job,
  RequestClient,
  Semaphore,
  type ForEach,
  type Transaction,
} from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { followOpening, readQueue, type Queue } from '../state/queue-row.js';
import { QueueSales, type QueueSale } from '../state/queue-sales.js';
import { QueueStore } from '../state/queue.store.js';
import { unlessDown } from '../../common/unless-down.js';
import { digestOfList, rankPlaces } from './draw-sql.js';
import { readFrontBatches, readRankBatches, writeFrontBatch, writeRankBatch } from './entry-ranks-sql.js';

/** The time from closing the list until the beacon publishes its random value. It lets another instance take over after a crash. */
const roundAfterMs = 30_000;
/** The digest must be public this long before the beacon round, even if a clock or a cache lags. */
const publishedBeforeMs = 3_000;
/** This long before the opening, the draw stops waiting for the beacon. */
const drawnBeforeMs = 5_000;
/** Going through a longer list occupies a connection for seconds. Only a few do so at once, to leave connections for other sales. */
const shortListMax = 10_000;
const longListsAtOnce = 3;
/** A longer list may not be done by the opening, so its best ranks come first, and are served in the meantime. */
const frontFirstAbove = 100_000;
const frontRanks = 20_000;

const draws = counter(
  'floodgate_waiting_line_draws_total',
  'Draws of waiting lines: with a round of the public beacon (used), without one in time (missed), or without a beacon (off).',
  'beacon',
);

/**
 * Ranks everyone who joined before the draw, in three steps: publish a digest of their list, rank their places, and copy the ranks to
 * their entries. Each step is stored before the next begins, so any instance can resume after a crash.
 *
 * The ranks follow from the digest and from one value (a beacon round) of a public randomness beacon. The round is named before the list closes, but its
 * value only exists afterwards, so nobody can influence the result.
 */
@Injectable()
export class QueueDraw {
  private readonly log = createLogger('queue');
  private readonly longLists = new Semaphore(longListsAtOnce);

  constructor(
    private readonly database: Database,
    private readonly queues: QueueStore,
    private readonly sales: QueueSales,
    private readonly client: RequestClient,
  ) {}

  /** Moves the draw with the opening, announces its beacon round, and closes the list when it is due. */
  async schedule(seen: Queue, { opensAtMs }: QueueSale): Promise<void> {
    const isPlanned = seen.drawAtMs === opensAtMs - seen.drawLeadMs && seen.beaconRound !== 'unknown';
    if (isPlanned && seen.nowMs < seen.drawAtMs) return;
    const beacon = isPlanned ? null : await unlessDown(this.client.request('get-beacon-chain', {}));
    await this.queues.change(seen.saleId, async (_, queue) => {
      followOpening(queue, opensAtMs);
      if (!beacon || queue.beaconRound !== 'unknown' || queue.phase === 'ranked') return;
      const round = roundFrom(beacon.chain, queue.drawAtMs + Math.min(roundAfterMs, (opensAtMs - queue.drawAtMs) / 2));
      const isInTime = round.atMs < opensAtMs - drawnBeforeMs;
      queue.beaconRound = beacon.isOn && isInTime ? { chain: beacon.chain.hash, ...round } : 'none';
    });
  }

  /** `QueueJob` wakes it. Each draw is a task of its own, because a long list or a slow beacon must not delay other sales. */
  @Job({ name: 'queue-draws' })
  async run(stopping: AbortSignal, forEach: ForEach = inTurn): Promise<void> {
    const due = await this.database.query<{ saleId: string }>(
      `SELECT sale_id AS "saleId" FROM queue WHERE phase = 'drawing'`,
    );
    await forEach(
      due,
      ({ saleId }) => saleId,
      ({ saleId }) => this.advance(saleId, stopping),
    );
  }

  private async advance(saleId: string, stopping: AbortSignal): Promise<void> {
    const seen = await readQueue(this.database, saleId);
    if (seen?.phase !== 'drawing') return;
    const sale = await this.sales.find(saleId);
    if (!sale) return;
    const isDrawn = (await this.database.query('SELECT FROM sale_draw WHERE sale_id = $1', [saleId])).length > 0;
    if (!isDrawn && !(await this.draw(seen.digest === null ? await this.publishDigest(seen, sale) : seen, sale)))
      return;
    await this.rankEntries(seen, stopping);
  }

  /** A beacon round that is published before the digest would prove nothing, so the draw then does without it. */
  private async publishDigest(seen: Queue, sale: QueueSale): Promise<Queue> {
    if (seen.beaconRound === 'unknown') await this.schedule(seen, sale);
    const digest = await this.inListTransaction(seen.joined, (tx) => digestOfList(tx, sale.saleId));
    return this.queues.change(sale.saleId, async (_, queue) => {
      if (queue.digest !== null) return queue;
      queue.digest = digest;
      const round = queue.beaconRound;
      if (typeof round === 'string' || queue.nowMs >= round.atMs - publishedBeforeMs) queue.beaconRound = 'none';
      return queue;
    });
  }

  /** Returns false while the draw has to wait for its beacon round. */
  private async draw({ saleId, beaconRound, joined, digest, nowMs }: Queue, sale: QueueSale): Promise<boolean> {
    let beacon: BeaconRound | null = null;
    const leftMs = sale.opensAtMs - drawnBeforeMs - nowMs;
    if (typeof beaconRound !== 'string' && nowMs >= beaconRound.atMs) {
      // Even a late draw asks once, so that an outage of the platform does not change the ranks.
      const timeoutMs = Math.min(roundAfterMs, Math.max(leftMs, 2_000));
      beacon = (await unlessDown(this.client.request('get-beacon-round', beaconRound, { timeoutMs })))?.beacon ?? null;
    }
    if (typeof beaconRound !== 'string' && !beacon && leftMs > 0) return false;
    const draw = { joined, digest: digest!, beacon };
    const key = drawKey(drawSeed(sale.ridSecret), draw);
    if (!(await this.inListTransaction(joined, (tx) => rankPlaces(tx, saleId, draw, key)))) return false;
    this.log.info({ saleId, joined, round: beacon?.round }, 'drawn');
    if (!isRehearsal(saleId)) await this.countDraw(saleId, beacon);
    return true;
  }

  /** Copies the ranks from the places to their entries, in batches between which buyers can join, change and leave. */
  private async rankEntries({ saleId, joined }: Queue, stopping: AbortSignal): Promise<void> {
    // Waits for a change that read its places before they had ranks. Every later entry is stored with its rank.
    await this.queues.change(saleId, async () => {});
    if (joined > frontFirstAbove)
      for (const batch of await this.inListTransaction(joined, (tx) => readFrontBatches(tx, saleId, frontRanks)))
        await this.queues.change(saleId, (tx) => writeFrontBatch(tx, saleId, batch));
    for (let after = 0; ;) {
      const batches = await this.inListTransaction(joined, (tx) => readRankBatches(tx, saleId, { joined, after }));
      if (batches.length === 0) break;
      for (const batch of batches) {
        if (stopping.aborted) return;
        await this.queues.change(saleId, (tx) => writeRankBatch(tx, saleId, batch));
        after = Math.max(after, batch.lastEntryId);
      }
    }
    await this.queues.change(saleId, async (_, queue) => {
      if (queue.phase === 'drawing') queue.phase = 'ranked';
    });
  }

  private async inListTransaction<T>(joined: number, work: (tx: Transaction) => Promise<T>): Promise<T> {
    if (joined <= shortListMax) return this.database.transaction(work);
    await this.longLists.acquire();
    return this.database.transaction(work).finally(() => this.longLists.release());
  }

  private async countDraw(saleId: string, beacon: BeaconRound | null): Promise<void> {
    if (beacon) return draws.inc({ beacon: 'used' });
    const isOn = (await unlessDown(this.client.request('get-beacon-chain', {})))?.isOn ?? true;
    if (isOn) this.log.warn({ saleId }, 'drawn without the public beacon: this draw cannot be proven');
    draws.inc({ beacon: isOn ? 'missed' : 'off' });
  }
}
