import type { MessageBody } from '@floodgate/contracts';
import { Consume, type DeliveryOf, type Verdict } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { RedisServers } from '../stock/redis-servers.js';
import { LaneSync } from './lane-sync.js';

type Change = MessageBody<'sync-stock'>;

/** Applies the decisions of Postgres to Redis. */
@Controller()
export class SyncStockConsumer {
  constructor(
    private readonly lanes: LaneSync,
    private readonly servers: RedisServers,
  ) {}

  /**
   * Rows and allotments have versions, so a repeated or late message changes nothing. If Redis is down, the consumer pauses. If only one
   * server of a cluster is down, only the messages for its lanes are tried again later.
   */
  @Consume('seckill.sync-stock', { batch: { sizeMax: 64, waitMs: 100, rushWaitMs: 300 } })
  async sync(deliveries: DeliveryOf<'seckill.sync-stock'>[]): Promise<Verdict[]> {
    const changes = deliveries.map(({ body }) => body);
    const verdicts = new Map<string, Promise<Verdict>>();
    for (const [name, ofLane] of Map.groupBy(changes, laneOf)) verdicts.set(name, this.apply(ofLane));
    return Promise.all(changes.map((change) => verdicts.get(laneOf(change))!));
  }

  /** Applies all changes of one lane from a batch of messages. */
  private async apply(changes: readonly Change[]): Promise<Verdict> {
    const { saleId, lane } = changes[0]!;
    const rows = changes.flatMap((change) => change.rows);
    const allotments = changes.flatMap((change) => change.allotments ?? []);
    try {
      // Updates lanes that got units from this lane first, so that the units are in at least one lane at any time.
      for (const { given } of changes) if (given) await this.lanes.apply(saleId, given.lane, [], [given.allotment]);
      await this.lanes.apply(saleId, lane, rows, allotments);
      for (const { leftovers } of changes) if (leftovers) await this.lanes.awaitLeftovers(saleId, lane, leftovers);
      for (const { decided } of changes) if (decided) await this.lanes.noteDecided(saleId, lane, decided);
      return 'done';
    } catch (error) {
      return { failed: await this.servers.confine(error) };
    }
  }
}

const laneOf = ({ saleId, lane }: Change): string => `${saleId}:${lane}`;
