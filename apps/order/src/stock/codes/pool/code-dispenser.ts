import { randomBytes } from 'node:crypto';
import type { DispensedCodes, ItemQuantity, Outcome, PoolCursor } from '@floodgate/contracts';
import { InfrastructureError, RequestClient } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { chunks } from '../../../common/chunks.js';
import type { CodeClaim } from './code-claim.store.js';
import { CodePoolStore } from './code-pool.store.js';

/**
 * The most code ids in one message to Redis: about 40 kB, and one to two milliseconds in the script. The pool in Redis
 * rarely holds more.
 */
const pageSize = 5_000;
const togetherMax = 256;
/**
 * The most rounds in one attempt. In each round, this or another instance loads more codes into Redis for an item that
 * has too few there. The next attempt continues from there.
 */
const roundsMax = 50;

/**
 * For each order, the code ids that Redis dispensed (`issued`), or the item for which Postgres has no more codes either
 * (`short`).
 */
export interface Dispensed {
  issued: Map<string, { itemId: string; codeIds: number[] }[]>;
  short: Map<string, string>;
}

/** Requests code ids from seckill, and reloads its pools from Postgres when they run out. */
@Injectable()
export class CodeDispenser {
  constructor(
    private readonly client: RequestClient,
    private readonly pools: CodePoolStore,
  ) {}

  /** @throws InfrastructureError, RequestError if Redis or seckill is unavailable: a retry gets the same ids */
  async take(saleId: string, claims: readonly CodeClaim[]): Promise<Dispensed> {
    const result: Dispensed = { issued: new Map(), short: new Map() };
    let open = claims.map(({ rid, items }) => ({ rid, items }));
    for (let round = 0; open.length > 0 && round < roundsMax; round++) {
      const responses: DispensedCodes[] = [];
      for (const orders of chunks(open, togetherMax))
        responses.push(...value(await this.client.request('issue-codes', { saleId, orders })));
      const dry = new Map<string, PoolCursor>();
      for (const response of responses) {
        if (response.word === 'issued') result.issued.set(response.rid, response.items);
        else dry.set(response.itemId, response.pool);
      }
      const filled = new Set<string>();
      for (const [itemId, cursor] of dry) if (await this.fill(saleId, itemId, cursor)) filled.add(itemId);
      for (const response of responses)
        if (response.word === 'short' && !filled.has(response.itemId)) result.short.set(response.rid, response.itemId);
      open = open.filter(({ rid }) => !result.issued.has(rid) && !result.short.has(rid));
    }
    return result;
  }

  /** Clears an item's pool in Redis and loads it again with the codes that are free in Postgres. */
  async refill(saleId: string, itemId: string): Promise<void> {
    const codeIds = await this.pools.freePage(saleId, itemId, 0, pageSize);
    const place = { load: randomBytes(9).toString('base64url'), after: 0, upTo: codeIds.at(-1) ?? 0 };
    value(await this.client.request('load-codes', { saleId, itemId, mode: 'anew', ...place, codeIds }));
  }

  async settle(
    saleId: string,
    orders: readonly { rid: string; what: 'forget' | 'return'; items: readonly ItemQuantity[] }[],
  ): Promise<void> {
    const settled = orders.map(({ rid, what, items }) => ({ rid, what, itemIds: items.map(({ itemId }) => itemId) }));
    for (const some of chunks(settled, togetherMax))
      value(await this.client.request('settle-codes', { saleId, orders: some }));
  }

  /** Loads the next free codes into Redis. Returns false if Postgres has none after the last one that was loaded. */
  private async fill(saleId: string, itemId: string, { load, upTo }: PoolCursor): Promise<boolean> {
    const codeIds = await this.pools.freePage(saleId, itemId, upTo, pageSize);
    if (codeIds.length === 0) return false;
    const place = { load, after: upTo, upTo: codeIds.at(-1)! };
    value(await this.client.request('load-codes', { saleId, itemId, mode: 'append', ...place, codeIds }));
    return true;
  }
}

function value<T>(outcome: Outcome<T>): T {
  if (!outcome.ok) throw new InfrastructureError(outcome.detail);
  return outcome.value;
}
