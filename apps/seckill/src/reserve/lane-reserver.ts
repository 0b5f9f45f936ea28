import { isStockAccount, type RequestOf, type AttemptResult, type Reservation } from '@floodgate/contracts';
import { crashPoint, createLogger, errorText, Publisher } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { StockBroadcaster } from '../stock-updates/stock-broadcaster.js';
import { Fence } from '../fence/fence.js';
import type { Lane } from '../fence/lane-registry.js';
import { reservationsConfirmed, batchAttempts, batchesInFlight } from '../metrics.js';
import { ConfirmedRelayEntries } from '../relay/confirmed-relay-entries.js';
import { publishReservations } from '../relay/publish-reservations.js';
import { StockStore, type LaneResult, type ReserveAttempt, type BatchReply } from '../stock/stock.store.js';

// A batch has up to 256 attempts. With more batches in progress than this (16,384 attempts), none would be answered in time.
const batchesMax = 64;
// The broker usually confirms within milliseconds. After this time the outcome counts as unknown, and the relay publishes the message
// again.
const confirmTimeoutMs = 2_000;

const unavailable: AttemptResult = Object.freeze({ word: 'unavailable' });
const outcomeUnknown: AttemptResult = Object.freeze({ word: 'outcome-unknown' });

/** Several attempts for one lane, in one request. They come from buyers, from an operator, or from a lane that needs units. */
export type ReserveBatch = Omit<RequestOf<'reserve'>, 'attempts'> & { attempts: ReserveAttempt[] };

/**
 * Reserves units in one lane (a shard of a sale). Redis decides, the broker confirms the `place-order` message, and only then do the
 * buyers get their responses. A failed publish never undoes a reservation, because the broker may have received the message. While the
 * broker is down, the message is sent over HTTP, and the order service's commit stands in for the confirm.
 */
@Injectable()
export class LaneReserver {
  private readonly logger = createLogger('reserve');
  private inFlight = 0;

  constructor(
    private readonly stock: StockStore,
    private readonly entries: ConfirmedRelayEntries,
    private readonly publisher: Publisher,
    private readonly fence: Fence,
    private readonly broadcaster: StockBroadcaster,
  ) {}

  /**
   * Returns one result per attempt, in the same order. Never throws. `unavailable`: nothing was reserved. `outcome-unknown`: units may be
   * reserved; if the same attempt is sent again, it returns the outcome.
   */
  async reserve(batch: ReserveBatch): Promise<LaneResult[]> {
    batchAttempts.observe(batch.attempts.length);
    batchesInFlight.inc();
    this.inFlight++;
    try {
      return await this.decide(batch);
    } finally {
      this.inFlight--;
      batchesInFlight.dec();
    }
  }

  private async decide({ saleId, lane: number, deadlineAtMs, attempts }: ReserveBatch): Promise<LaneResult[]> {
    const all = (result: AttemptResult): AttemptResult[] => attempts.map(() => result);
    // If `place-order` can't reach the order service, a reservation would only block units, so Redis isn't asked.
    if (this.inFlight > batchesMax || !this.publisher.hasTransport('place-order')) return all(unavailable);
    const lane = await this.fence.findLane(saleId, number).catch(() => undefined); // Redis is down
    if (!lane?.open) return all(unavailable);
    const epoch = lane.epoch;
    const reply = await this.stock.reserve(lane.keys, epoch, deadlineAtMs, attempts);
    if (reply.word !== 'selling') return all(this.refuse(lane, epoch, reply));
    const results = reply.results.map((result) => (result.word === 'malformed' ? unavailable : result));
    if (reply.unconfirmed.length === 0) return results;
    crashPoint('reserve.after-lua');
    this.broadcaster.touch(lane);
    if (!(await this.confirm(lane, epoch, reply.unconfirmed, reply.relayId)))
      for (const at of reply.waiting) results[at] = outcomeUnknown;
    return results;
  }

  /** Publishes the reservations. @returns whether the broker confirmed them, and the lane was neither closed nor reloaded in the meantime */
  private async confirm(lane: Lane, epoch: number, reservations: Reservation[], relayId: string): Promise<boolean> {
    // A new epoch means that the lane was reloaded, and Redis may have lost these reservations. They must not be published or confirmed.
    const isCurrent = (): boolean => lane.open && lane.epoch === epoch;
    if (!isCurrent()) return false;
    crashPoint('reserve.before-publish');
    try {
      const published = publishReservations(this.publisher, lane, epoch, reservations, {
        timeoutMs: confirmTimeoutMs,
      });
      crashPoint('reserve.after-publish');
      await published;
      crashPoint('reserve.after-confirm');
      reservationsConfirmed.inc(reservations.filter(({ accountId }) => !isStockAccount(accountId)).length);
    } catch (error) {
      this.logger.warn({ lane: lane.name, reservations: reservations.length }, errorText(error));
      return false;
    }
    if (relayId !== '') this.entries.add(lane.keys, relayId);
    return isCurrent();
  }

  /** Returns the result for attempts that Redis did not process. Closes the lane if the reply may mean that Redis has lost data. */
  private refuse(lane: Lane, epoch: number, reply: Exclude<BatchReply, { word: 'selling' }>): AttemptResult {
    switch (reply.word) {
      case 'late':
        return unavailable;
      case 'forgotten':
        this.fence.distrust(lane, epoch, reply.word);
        return unavailable;
      case 'moved':
        this.fence.pause(lane);
        return unavailable;
      case 'refused':
        this.logger.warn(reply.detail);
        return unavailable;
      case 'unknown':
        this.logger.warn(reply.detail);
        this.fence.suspect('redis-silent');
        return outcomeUnknown;
      default:
        this.fence.suspect(reply.word);
        return unavailable;
    }
  }
}
