import type { Reservation } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { Redis } from 'ioredis';
import type { LaneKeys } from './lane-keys.js';
import { readRecord, reservationOf } from './lane-record.js';
import { outage } from './redis-script.js';
import { scripts } from './scripts.js';

/** The reservations of one request whose message the broker has not confirmed, without those with a version of Postgres. */
interface RelayEntry {
  relayId: string;
  reservations: Reservation[];
}

export interface RelayPage {
  /** `closed`: the lane does not sell at this epoch, so nothing may be published. */
  word: 'selling' | 'closed';
  length: number;
  /** -1 if there is no entry. */
  oldestAgeMs: number;
  entries: RelayEntry[];
}

/** Reads and deletes relay entries: reservations whose message the broker has not confirmed. They are the outbox of a lane. */
@Injectable()
export class RelayStore {
  constructor(private readonly redis: Redis) {}

  /** The oldest entries that are at least `ageMs` old. @throws InfrastructureError */
  async unconfirmed(keys: LaneKeys, epoch: number, ageMs: number, count: number): Promise<RelayPage> {
    const [word, length, oldestAgeMs, ...entries] = await scripts.relay.run<
      ['selling' | 'closed', number, number, ...string[][]]
    >(this.redis, [keys.sale, keys.relay, keys.resv, keys.notes], [epoch, ageMs, count]);
    return { word, length, oldestAgeMs, entries: entries.map(readEntry) };
  }

  /** Deletes entries whose messages are confirmed. @throws InfrastructureError; the entries are then published again, which does no harm */
  async confirmed(keys: LaneKeys, relayIds: readonly string[]): Promise<void> {
    if (relayIds.length === 0) return;
    await this.redis.xdel(keys.relay, ...relayIds).catch(outage('relay'));
  }
}

function readEntry([relayId, ...flat]: string[]): RelayEntry {
  const reservations: Reservation[] = [];
  for (let i = 0; i < flat.length; i += 3)
    reservations.push(reservationOf(readRecord(flat[i] as string, flat[i + 1] as string), flat[i + 2]));
  return { relayId: relayId as string, reservations };
}
