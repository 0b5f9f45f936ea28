import type { Allotment, RedisRow, Reservation } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { Redis } from 'ioredis';
import type { LaneKeys } from './lane-keys.js';
import { readDecided, readRecord, reservationOf } from './lane-record.js';
import { outage } from './redis-script.js';

/** The units of one item in a lane. */
export interface ItemUnits {
  available: number;
  /** Reserved units that may still be released. */
  unsettled: number;
  /** The part of `unsettled` that is in transfer to another lane. */
  moving: number;
}

/** Reads the reservations and the stock of a lane from Redis. {@link StockStore} changes them. */
@Injectable()
export class RecordStore {
  constructor(private readonly redis: Redis) {}

  /** @throws InfrastructureError */
  async find(keys: LaneKeys, rid: string): Promise<RedisRow | null> {
    return (await this.findMany(keys, [rid]))[0] ?? null;
  }

  /** Those of the given reservations that the lane has. @throws InfrastructureError */
  async findMany(keys: LaneKeys, rids: readonly string[]): Promise<RedisRow[]> {
    if (rids.length === 0) return [];
    const [records, isDecided] = await Promise.all([this.redis.hmget(keys.resv, ...rids), this.decided(keys)]).catch(
      outage('recall'),
    );
    return records.flatMap((record, at) =>
      record === null ? [] : [readRecord(rids[at] as string, record, isDecided)],
    );
  }

  /**
   * A page of all reservations, unsorted. If reservations are added meanwhile, one may be on two pages, but none is left out.
   * @param cursor null for the first page
   * @returns `cursor` for the next page, null after the last page
   * @throws InfrastructureError
   */
  async list(
    keys: LaneKeys,
    cursor: string | null,
    count: number,
  ): Promise<{ rows: RedisRow[]; cursor: string | null }> {
    const [[next, flat], isDecided] = await Promise.all([
      this.redis.hscan(keys.resv, cursor ?? '0', 'COUNT', count),
      this.decided(keys),
    ]).catch(outage('list'));
    const rows: RedisRow[] = [];
    for (let i = 0; i < flat.length; i += 2) rows.push(readRecord(flat[i] as string, flat[i + 1] as string, isDecided));
    return { rows, cursor: next === '0' ? null : next };
  }

  /**
   * These reservations with their notes, to publish them again. Leaves out those that Redis has lost since they were read,
   * because their notes are lost too.
   * @throws InfrastructureError
   */
  async toPublish(keys: LaneKeys, rows: readonly RedisRow[]): Promise<Reservation[]> {
    if (rows.length === 0) return [];
    const rids = rows.map(({ rid }) => rid);
    const [notes, records] = await Promise.all([
      this.redis.hmget(keys.notes, ...rids),
      this.redis.hmget(keys.resv, ...rids),
    ]).catch(outage('recall'));
    return rows.flatMap((row, at) => (records[at] === null ? [] : [reservationOf(row, notes[at])]));
  }

  /** The number of reservations and of relay entries. @throws InfrastructureError */
  async count(keys: LaneKeys): Promise<{ reservations: number; relayLength: number }> {
    const [reservations, relayLength] = await Promise.all([
      this.redis.hlen(keys.resv),
      this.redis.xlen(keys.relay),
    ]).catch(outage('count'));
    return { reservations, relayLength };
  }

  /** The lane's allotment of each item, with the version that Postgres gave it. @throws InfrastructureError */
  async allotments(keys: LaneKeys): Promise<Allotment[]> {
    const fields = await this.redis.hgetall(keys.allotment).catch(outage('allotments'));
    return Object.entries(fields).map(([itemId, field]) => {
      const [version, units] = field.split('|');
      return { itemId, version: Number(version), allotment: Number(units) };
    });
  }

  /** The units of one item. All are zero if the lane does not have the item. @throws InfrastructureError */
  async item(keys: LaneKeys, itemId: string): Promise<ItemUnits> {
    const fields = await this.redis
      .hmget(keys.stock, itemId, `${itemId}|unsettled`, `${itemId}|moving`)
      .catch(outage('item'));
    const [available = 0, unsettled = 0, moving = 0] = fields.map(Number);
    return { available, unsettled, moving };
  }

  private async decided(keys: LaneKeys): Promise<(number: number) => boolean> {
    return readDecided(await this.redis.hget(keys.sale, 'decided'));
  }
}
