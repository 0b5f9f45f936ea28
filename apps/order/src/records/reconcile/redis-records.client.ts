import { recallMax, type Allotment, type ResponseOf, type LaneRecord, type RecalledRow } from '@floodgate/contracts';
import { InfrastructureError, RequestClient, RequestError } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { chunks } from '../../common/chunks.js';

/** Redis's records of one lane: its counters, and whether each reservation holds units. */
export interface RedisLane {
  lane: number;
  record: LaneRecord;
  holds: Map<string, boolean>;
  /** The number of reservations whose units may still be released. */
  unsettled: number;
}

const timeoutMs = 2_000;

/** Reads Redis's records through seckill, which owns them. */
@Injectable()
export class RedisRecordsClient {
  constructor(private readonly client: RequestClient) {}

  /** Only the counters; `unreachable` if seckill does not answer or does not have the lane. */
  async lane(saleId: string, lane: number): Promise<LaneRecord | 'unreachable'> {
    return this.orUnreachable(async () => {
      const response = await this.client.request('audit-lane', { saleId, lane }, { timeoutMs });
      return response.ok ? response.value : 'unreachable';
    });
  }

  /** Every reservation, page by page, then the counters: reservations made meanwhile show in the relay. */
  async whole(saleId: string, lane: number): Promise<RedisLane | 'unreachable'> {
    return this.orUnreachable(async () => {
      const holds = new Map<string, boolean>();
      const unsettled = new Set<string>();
      for (let cursor: string | null = '0'; cursor !== null;) {
        const response: ResponseOf<'list-holds'> = await this.client.request(
          'list-holds',
          { saleId, lane, cursor },
          { timeoutMs },
        );
        if (!response.ok) return 'unreachable';
        for (const row of response.value.rows) {
          holds.set(row.rid, row.holds);
          if (!row.settled) unsettled.add(row.rid);
        }
        cursor = response.value.cursor;
      }
      const record = await this.lane(saleId, lane);
      return record === 'unreachable' ? record : { lane, record, holds, unsettled: unsettled.size };
    });
  }

  /** The rows of these reservations in Redis, and the lane's allotments that Redis has. */
  async recall(
    saleId: string,
    lane: number,
    rids: readonly string[],
  ): Promise<{ rows: RecalledRow[]; allotments: Allotment[] } | 'unreachable'> {
    return this.orUnreachable(async () => {
      const rows: RecalledRow[] = [];
      for (let from = 0; ; from += recallMax) {
        const some = rids.slice(from, from + recallMax);
        const response = await this.client.request('recall-reservations', { saleId, lane, rids: some }, { timeoutMs });
        if (!response.ok) return 'unreachable';
        rows.push(...response.value.rows);
        if (from + recallMax >= rids.length) return { rows, allotments: response.value.allotments };
      }
    });
  }

  /** Asks seckill to publish overdue reservations again. Returns the reservations that the broker has confirmed. */
  async republish(saleId: string, lane: number, rids: readonly string[]): Promise<string[]> {
    const republished: string[] = [];
    for (const some of chunks(rids, recallMax)) {
      const response = await this.orUnreachable(() =>
        this.client.request('republish-reservations', { saleId, lane, rids: some }, { timeoutMs }),
      );
      // The others are still listed as differences.
      if (response !== 'unreachable' && response.ok) republished.push(...response.value.republished);
    }
    return republished;
  }

  private async orUnreachable<T>(request: () => Promise<T | 'unreachable'>): Promise<T | 'unreachable'> {
    try {
      return await request();
    } catch (error) {
      if (error instanceof RequestError || error instanceof InfrastructureError) return 'unreachable';
      throw error;
    }
  }
}
