import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { TeamMessageStore, type TeamUpdate } from '../team/team-message.store.js';
import type { DigestSale } from './digest-text.js';

/** A sale that is open, or that has ended but whose last digest was not sent yet. Times are by Postgres's clock. */
export interface DueSale extends DigestSale {
  nowMs: number;
  /** Whether any channel gets digests. */
  hasChannel: boolean;
  /** The digests that were sent. */
  sent: string[];
  /** How often operators have changed the stock. */
  stockChanges: number;
  /** Whether the sale releases more units later, or has just released some, which may still be on their way. */
  releasesMore: boolean;
  /** Whether it is a raffle that still takes entries, and so has no orders to count. */
  takesEntries: boolean;
}

/** Stores which digests of each sale were sent. */
@Injectable()
export class DigestStore {
  constructor(
    private readonly database: Database,
    private readonly messages: TeamMessageStore,
  ) {}

  /** All of them: with a limit, sales that are open for long would delay the digests of others. */
  due(): Promise<DueSale[]> {
    return this.database.query<DueSale>(dueSql);
  }

  /**
   * Adds the digest, unless another instance has added it.
   * @param keys the first names this digest; the others name digests that it makes unnecessary
   * @param last no more digests of this sale will follow
   */
  async notify(saleId: string, keys: readonly string[], update: TeamUpdate, last: boolean): Promise<void> {
    await this.database.transaction(async (tx) => {
      const added = await tx.query<{ occasion: string }>(
        'INSERT INTO digest (sale_id, occasion) SELECT $1, unnest($2::text[]) ON CONFLICT DO NOTHING RETURNING occasion',
        [saleId, keys],
      );
      if (added.some(({ occasion }) => occasion === keys[0])) await this.messages.add(tx, 'digests', [update]);
      if (last) await tx.query('UPDATE digest_sale SET done = true WHERE sale_id = $1', [saleId]);
    });
  }

  /** No more digests of this sale will follow. */
  async drop(saleId: string): Promise<void> {
    await this.database.query('UPDATE digest_sale SET done = true WHERE sale_id = $1', [saleId]);
  }
}

/** Released units are in Redis within this time. */
const arrivesWithinMs = 10_000;
const ms = (column: string): string => `(extract(epoch FROM ${column}) * 1000)::bigint`;
const hasChannelSql = `EXISTS (SELECT FROM channel WHERE 'digests' = ANY (hears))`;
/** Without a channel, a sale only has to be dropped at its end. */
const dueSql = `
SELECT sale_id AS "saleId", title, state, ${ms('opens_at')} AS "opensAtMs", ${ms('closes_at')} AS "closesAtMs", units,
  items, ${ms('clock_timestamp()')} AS "nowMs",
  ${hasChannelSql} AS "hasChannel",
  (entries_close_at > clock_timestamp()) IS TRUE AS "takesEntries",
  ARRAY(SELECT occasion FROM digest WHERE digest.sale_id = digest_sale.sale_id) AS sent,
  (SELECT coalesce(sum((item->>'stockVersion')::int), 0)::int FROM jsonb_array_elements(goods) AS item) AS "stockChanges",
  EXISTS (SELECT FROM jsonb_array_elements(goods) AS item
    WHERE (item->>'laterWaves')::int > jsonb_array_length(coalesce(item->'wavesAddedAtMs', '[]'))
    OR (item->'wavesAddedAtMs'->>-1)::float8 > extract(epoch FROM clock_timestamp()) * 1000 - ${arrivesWithinMs}) AS "releasesMore"
FROM digest_sale WHERE NOT done AND title IS NOT NULL
  AND (opens_at <= clock_timestamp() AND (closes_at <= clock_timestamp() OR ${hasChannelSql})
    OR state IN ('ENDED', 'WITHDRAWN', 'REJECTED')) ORDER BY opens_at`;
