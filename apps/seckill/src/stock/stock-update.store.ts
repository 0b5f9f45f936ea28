import type { AwaitedLeftovers, LaneLoad } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { Redis } from 'ioredis';
import type { LaneKeys } from './lane-keys.js';
import { outage } from './redis-script.js';
import { scripts } from './scripts.js';
import type { ItemUnits } from './record.store.js';

/**
 * The data of a lane at one time. `accounts` is a part of the accounts that got a reservation, in order. It begins after the first
 * `admittedFrom` of `admittedTotal` accounts.
 */
export interface LaneView {
  nowMs: number;
  epoch: number;
  selling: boolean;
  version: number;
  state: LaneLoad['state'];
  opensAtMs: number;
  closesAtMs: number;
  /** The run id of the Redis server that loaded the lane. */
  runId: string;
  load: string;
  items: (ItemUnits & { itemId: string; leftoversAtMs?: number })[];
  /** The version of `items`. */
  stockVersion: string;
  admittedFrom: number;
  admittedTotal: number;
  accounts: string[];
  /** For how long more than 256 reservations have waited for Postgres. 0 if fewer wait. */
  behindMs: number;
  /** The number of lanes of the sale. */
  lanes: number;
  /** Increases regularly while the lane is being loaded. */
  beats: number;
  /** How many reservations there were so far. */
  reserved: number;
  /** How many of them are newer than all that Postgres has decided, and when the newest decided one was made. */
  undecided: number;
  judgedAtMs: number;
}

type Reply = [
  word: 'known' | 'no-lane',
  nowMs: string,
  epoch: string,
  selling: string,
  version: string,
  state: LaneLoad['state'],
  runId: string,
  load: string,
  stock: string[] | null,
  from: number,
  total: number,
  accounts: string[],
  behindMs: number,
  lanes: number,
  beats: number,
  stockVersion: string,
  opensAtMs: string,
  closesAtMs: string,
  reserved: number,
  undecided: number,
  judgedAtMs: string,
];

/** Reads lanes for the stock update and the fence. */
@Injectable()
export class StockUpdateStore {
  constructor(private readonly redis: Redis) {}

  /**
   * Reads one lane with one script.
   * @param known the data that the caller already has: the number of admitted accounts and their load, and the stock. If the stock has not
   * changed, it is not read again, and `items` is the same array. With `stock: null` it is always read.
   * @param want how many more admitted accounts to read at most
   * @returns `view` null if Redis does not have the lane
   * @throws InfrastructureError
   */
  async read(
    keys: LaneKeys,
    known: { load: string; count: number; stock: Pick<LaneView, 'items' | 'stockVersion'> | null },
    want: number,
  ): Promise<{ nowMs: number; view: LaneView | null }> {
    const reply = await scripts.board.run<Reply>(
      this.redis,
      [keys.sale, keys.stock, keys.admitted],
      [known.load, known.count, want, known.stock?.stockVersion ?? ''],
    );
    const [
      word,
      now,
      epoch,
      selling,
      version,
      state,
      runId,
      load,
      stock,
      from,
      total,
      accounts,
      behindMs,
      lanes,
      beats,
      stockVersion,
      opensAtMs,
      closesAtMs,
      reserved,
      undecided,
      decidedAtMs,
    ] = reply;
    const nowMs = Number(now);
    if (word === 'no-lane') return { nowMs, view: null };
    return {
      nowMs,
      view: {
        nowMs,
        epoch: Number(epoch),
        selling: selling === '1',
        version: Number(version),
        state,
        opensAtMs: Number(opensAtMs),
        closesAtMs: Number(closesAtMs),
        runId,
        load,
        items: stock ? readItems(stock) : (known.stock?.items ?? []),
        stockVersion,
        admittedFrom: from,
        admittedTotal: total,
        accounts,
        behindMs,
        lanes,
        beats,
        reserved,
        undecided,
        judgedAtMs: Number(decidedAtMs),
      },
    };
  }

  /** Redis's clock, epoch milliseconds. @throws InfrastructureError */
  async nowMs(): Promise<number> {
    const [seconds, micros] = await this.redis.time().catch(outage('time')); // in a cluster, any server answers
    return Number(seconds) * 1_000 + Math.floor(Number(micros) / 1_000);
  }
}

function readItems(stock: string[]): LaneView['items'] {
  const items: LaneView['items'] = [];
  const held = { unsettled: new Map<string, number>(), moving: new Map<string, number>() };
  let dueAtMs: AwaitedLeftovers['dueAtMs'] = {};
  for (let i = 0; i < stock.length; i += 2) {
    // Without `split`, which took a sixth of seckill's time in a sale with thousands of items.
    const field = stock[i] as string;
    const bar = field.indexOf('|');
    const units = Number(stock[i + 1]);
    if (bar === -1) items.push({ itemId: field, available: units, unsettled: 0, moving: 0 });
    else if (field === '|leftovers') dueAtMs = JSON.parse(stock[i + 1] as string) as typeof dueAtMs;
    else if (units === 0) continue;
    else if (field.endsWith('|unsettled')) held.unsettled.set(field.slice(0, bar), units);
    else if (field.endsWith('|moving')) held.moving.set(field.slice(0, bar), units);
  }
  for (const item of items) {
    item.unsettled = held.unsettled.get(item.itemId) ?? 0;
    item.moving = held.moving.get(item.itemId) ?? 0;
    if (item.itemId in dueAtMs) item.leftoversAtMs = dueAtMs[item.itemId]!;
  }
  return items;
}
