import { isRehearsalSql, waitlistDaysMax } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { Sale } from '../sale.js';

const salesMax = 100;

/** Finds a merchant's sales by their products. */
@Injectable()
export class OtherSalesStore {
  constructor(private readonly database: Database) {}

  /** The IDs of the merchant's other sales that may still sell one of these SKUs, by opening time. */
  async offering({ id, merchantId }: Sale, skuIds: readonly string[], nowMs: number): Promise<string[]> {
    const rows = await this.database.query<{ id: string }>(candidatesSql, [merchantId, id, skuIds, new Date(nowMs)]);
    return rows.map((row) => row.id);
  }
}

/** A closed sale may still sell to its waitlist. */
const candidatesSql = `
SELECT id FROM sale
WHERE merchant_id = $1 AND id <> $2 AND state <> ALL (ARRAY['DRAFT', 'SUBMITTED', 'REJECTED']) AND NOT ${isRehearsalSql('id')}
  AND closes_at > $4::timestamptz - interval '${waitlistDaysMax} days'
  AND (closes_at > $4 OR (selling_ended_at IS NULL AND arm_asks > 0 AND NOT archived))
  AND EXISTS (SELECT FROM jsonb_array_elements(items) AS item WHERE item ->> 'skuId' = ANY ($3::text[]) AND item ->> 'pulled' IS DISTINCT FROM 'true')
ORDER BY opens_at, id LIMIT ${salesMax}`;
