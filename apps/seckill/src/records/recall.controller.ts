import { accept, refuse, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, createLogger, errorText, Publisher, PublishError } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { RedisClock } from '../fence/redis-clock.js';
import { republished } from '../metrics.js';
import { isOverdue } from '../relay/overdue.js';
import { publishReservations } from '../relay/publish-reservations.js';
import { RecordStore } from '../stock/record.store.js';
import { LaneReader } from './lane-reader.js';

/**
 * Requests of `floodgate reconcile`, which compares Redis with Postgres: reads single reservations, and publishes overdue reservations
 * again.
 */
@Controller()
export class RecallController {
  private readonly logger = createLogger('recall');

  constructor(
    private readonly records: RecordStore,
    private readonly reader: LaneReader,
    private readonly clock: RedisClock,
    private readonly publisher: Publisher,
  ) {}

  @Answers('recall-reservations')
  async recall({
    saleId,
    lane: number,
    rids,
  }: RequestOf<'recall-reservations'>): Promise<ResponseOf<'recall-reservations'>> {
    return this.reader.withLane(saleId, number, async ({ keys }) => {
      const rows = await this.records.findMany(keys, rids);
      const allotments = await this.records.allotments(keys);
      const nowMs = this.clock.now();
      return accept({ rows: rows.map((row) => ({ ...row, overdue: isOverdue(row, nowMs) })), allotments });
    });
  }

  /**
   * Publishes overdue reservations again, as the reaper does. Skips reservations that are less than a minute old, or that Postgres has
   * decided since.
   */
  @Answers('republish-reservations')
  async republish(request: RequestOf<'republish-reservations'>): Promise<ResponseOf<'republish-reservations'>> {
    return this.reader.withLane(request.saleId, request.lane, async (lane) => {
      const { epoch } = lane;
      const nowMs = this.clock.now();
      const rows = await this.records.findMany(lane.keys, request.rids);
      const overdue = await this.records.toPublish(
        lane.keys,
        rows.filter((row) => isOverdue(row, nowMs)),
      );
      if (!lane.open || lane.epoch !== epoch) return refuse('UNAVAILABLE', 'lane-loading');
      try {
        await publishReservations(this.publisher, lane, epoch, overdue);
      } catch (error) {
        if (!(error instanceof PublishError)) throw error;
        // The broker may have received the reservations. It does no harm to publish them once more.
        this.logger.warn({ lane: lane.name, reservations: overdue.length }, errorText(error));
        return refuse('UNAVAILABLE', 'reservations-unconfirmed');
      }
      republished.inc({ by: 'operator' }, overdue.length);
      return accept({ republished: overdue.map(({ rid }) => rid) });
    });
  }
}
