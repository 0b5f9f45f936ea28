import type { RequestOf, DispensedCodes, ItemQuantity, PoolCursor } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { Redis } from 'ioredis';
import { outage } from '../stock/redis-script.js';
import { scripts } from './scripts.js';

/**
 * Stores the ids of free redemption codes in Redis. The codes themselves are in Postgres. All keys of a sale are in one slot of a cluster,
 * so that an order with several items gets its codes in one call. An id needs about 8 bytes. Redis has only one or two pages of ids per
 * item, and Postgres the rest.
 */
@Injectable()
export class CodePoolStore {
  constructor(private readonly redis: Redis) {}

  /** Takes ids for each order: all ids that the order needs, or none. @throws InfrastructureError; a repeated call returns the same ids */
  async issue(
    saleId: string,
    orders: readonly { rid: string; items: readonly ItemQuantity[] }[],
  ): Promise<DispensedCodes[]> {
    const itemIds = [...new Set(orders.flatMap(({ items }) => items.map((item) => item.itemId)))];
    const position = new Map(itemIds.map((itemId, index) => [itemId, index + 1]));
    const args: (string | number)[] = [itemIds.length, ...itemIds];
    for (const { rid, items } of orders)
      args.push(rid, items.map(({ itemId, quantity }) => `${position.get(itemId)}:${quantity}`).join(','));
    const keys = keysOf(saleId);
    const responses = await scripts.issueCodes.run<string[]>(
      this.redis,
      [keys.given, keys.cursors, ...itemIds.map(keys.free)],
      args,
    );
    return responses.map((response, index) => readResponse(orders[index]!.rid, response));
  }

  /** Adds a page of free ids. @throws InfrastructureError; the page may have been added, and then a repeated call returns `stale` */
  load({ saleId, itemId, mode, load, after, upTo, codeIds }: RequestOf<'load-codes'>): Promise<'loaded' | 'stale'> {
    const keys = keysOf(saleId);
    return scripts.loadCodes.run(
      this.redis,
      [keys.cursors, keys.free(itemId)],
      [itemId, mode, load, after, upTo, ...codeIds],
    );
  }

  /** @throws InfrastructureError */
  settle({ saleId, orders }: RequestOf<'settle-codes'>): Promise<'settled'> {
    const itemIds = [...new Set(orders.flatMap((order) => order.itemIds))];
    const keys = keysOf(saleId);
    return scripts.settleCodes.run(
      this.redis,
      [keys.given, ...itemIds.map(keys.free)],
      [itemIds.length, ...itemIds, ...orders.flatMap(({ rid, what }) => [rid, what])],
    );
  }

  /** Deletes the pools of a sale. @throws InfrastructureError */
  async remove(saleId: string, itemIds: readonly string[]): Promise<void> {
    const keys = keysOf(saleId);
    await this.redis.unlink(keys.given, keys.cursors, ...itemIds.map(keys.free)).catch(outage('unlink'));
  }
}

/**
 * `given`: for each reservation id, the ids that the order got but Postgres has not recorded yet. `cursors`: for each
 * item, how far its pool is loaded (load|upTo). `free`: an item's free ids, oldest first.
 */
function keysOf(saleId: string): { given: string; cursors: string; free: (itemId: string) => string } {
  const tag = `{${saleId}:codes}`;
  return { given: `${tag}:given`, cursors: `${tag}:cursors`, free: (itemId) => `${tag}:free:${itemId}` };
}

function readResponse(rid: string, response: string): DispensedCodes {
  const [word, ...rest] = response.split('|') as ['issued' | 'short', ...string[]];
  if (word === 'short') return { rid, word, itemId: rest[0] ?? '', pool: readCursor(rest[1] ?? '', rest[2]) };
  return {
    rid,
    word,
    items: (rest[0] ?? '').split(',').map((part) => {
      const at = part.lastIndexOf(':');
      return {
        itemId: part.slice(0, at),
        codeIds: part
          .slice(at + 1)
          .split('.')
          .map(Number),
      };
    }),
  };
}

const readCursor = (load: string, upTo: string | undefined): PoolCursor => ({ load, upTo: Number(upTo ?? '0') });
