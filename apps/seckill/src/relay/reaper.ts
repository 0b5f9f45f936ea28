import type { Reservation } from '@floodgate/contracts';
import { crashPoint, Publisher } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { Lane } from '../fence/lane-registry.js';
import { RedisClock } from '../fence/redis-clock.js';
import { republished } from '../metrics.js';
import { RecordStore } from '../stock/record.store.js';
import { isOverdue, overdueMs } from './overdue.js';
import { publishUnlessRefused } from './publish-reservations.js';

const recordsMin = 500;
// Reading all reservations of a lane takes at least this many steps, about a minute. So no reservation is published more often than once a
// minute.
const sweepsPerPass = 60;
/** The first pass without the broker reads this many reservations a second, and sends each that is undecided. */
const recordsInOutage = 10_000;

/** The progress of reading all reservations of a lane, page by page. */
interface Pass {
  startedAtMs: number;
  /** The cursor of the next page. Null before the first page and after the last. */
  cursor: string | null;
  /** The number of reservations in the previous pass. It determines the size of a page. */
  sizeBefore: number;
  seen: number;
  /** When the oldest reservation was made that Postgres has not decided. */
  oldestMs: number;
  /** `hurried`: the first pass since the broker went away. `away`: a later one. */
  broker: 'there' | 'hurried' | 'away';
}

/**
 * Publishes reservations again that Postgres has not decided for a minute. It never releases their units, because the message may still
 * arrive, and the units were promised to the buyer. When the broker goes away, it sends them by HTTP at once: the broker keeps their
 * messages, and the buyers could not pay.
 */
@Injectable()
export class Reaper {
  private readonly passes = new WeakMap<Lane, Pass>();

  constructor(
    private readonly records: RecordStore,
    private readonly publisher: Publisher,
    private readonly clock: RedisClock,
  ) {}

  /** Checks the next page of a lane. @throws InfrastructureError, PublishError; the next pass then reads this page again */
  async sweep(lane: Lane): Promise<void> {
    const pass = this.passOf(lane);
    if (!pass) return;
    if (pass.broker !== 'hurried')
      return this.sweepPage(lane, pass, Math.max(recordsMin, Math.ceil(pass.sizeBefore / sweepsPerPass)), overdueMs);
    try {
      for (let read = 0; read === 0 || (read < recordsInOutage && pass.cursor !== null); read += recordsMin)
        await this.sweepPage(lane, pass, recordsMin, -Infinity);
    } catch (error) {
      this.passes.delete(lane); // The next sweep begins again, so that no buyer waits a minute for it.
      throw error;
    }
  }

  private async sweepPage(lane: Lane, pass: Pass, size: number, afterMs: number): Promise<void> {
    const { epoch } = lane;
    const { rows, cursor } = await this.records.list(lane.keys, pass.cursor, size);
    pass.cursor = cursor;
    pass.seen += rows.length;
    for (const row of rows) if (row.version === 0) pass.oldestMs = Math.min(pass.oldestMs, row.reservedAtMs);
    if (cursor === null) lane.unconfirmedSinceMs = pass.oldestMs === Infinity ? null : pass.oldestMs;
    const nowMs = this.clock.now();
    const overdue = await this.records.toPublish(
      lane.keys,
      rows.filter((row) => isOverdue(row, nowMs, afterMs)),
    );
    for (let from = 0; from < overdue.length; from += 256) {
      if (!lane.open || lane.epoch !== epoch) return;
      await this.publish(lane, overdue.slice(from, from + 256));
    }
  }

  /** The current pass, or a new one. Null if the last pass is finished but began less than a minute ago. */
  private passOf(lane: Lane): Pass | null {
    const nowMs = performance.now();
    const last = this.passes.get(lane);
    const isAway = this.publisher.fallback.transport === 'http';
    if (last && !isAway) last.broker = 'there';
    const hurries = isAway && (last?.broker ?? 'there') === 'there';
    if (last && !hurries && last.cursor !== null) return last;
    if (last && !hurries && nowMs - last.startedAtMs < overdueMs) return null;
    const broker = hurries ? 'hurried' : isAway ? 'away' : 'there';
    const sizeBefore = last?.seen ?? 0;
    const pass: Pass = { startedAtMs: nowMs, cursor: null, sizeBefore, seen: 0, oldestMs: Infinity, broker };
    this.passes.set(lane, pass);
    return pass;
  }

  private async publish(lane: Lane, reservations: Reservation[]): Promise<void> {
    if (!(await publishUnlessRefused(this.publisher, lane, lane.epoch, reservations))) return;
    crashPoint('reap.after-publish');
    republished.inc({ by: 'reaper' }, reservations.length);
  }
}
