import type { ResponseOf, RequestOf } from '@floodgate/contracts';
import { Database, numbers, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { joinItemLanesSql } from '../../sale/item-lanes-sql.js';

type ShortVoucher = ResponseOf<'find-short-vouchers'>['items'][number];

/** The units of voucher `v` that are not sold, and the paid ones that wait for their codes. Before the arming, its quota. */
const unitsSql = `coalesce((SELECT sum(l.allotment - l.sold - l.burned + CASE WHEN l.lane = 0 THEN i.later_units ELSE 0 END)
    FROM sale_item i ${joinItemLanesSql} WHERE i.sale_id = v.sale_id AND i.item_id = v.item_id), v.quota)
  + (SELECT coalesce(sum((i ->> 'quantity')::int), 0) FROM code_claim c CROSS JOIN jsonb_array_elements(c.items) AS i
    WHERE c.sale_id = v.sale_id AND c.state = 'WAITING' AND i ->> 'itemId' = v.item_id)`;

/** Compares the codes of vouchers with their units. It takes no lock, so it does not hold up a running sale. */
@Injectable()
export class CodeSupplyStore {
  constructor(private readonly database: Database) {}

  /** The vouchers that have fewer codes than units. */
  findShort(vouchers: RequestOf<'find-short-vouchers'>['vouchers']): Promise<ShortVoucher[]> {
    return this.database.query<ShortVoucher>(
      `SELECT v.item_id AS "itemId", n.units::float8 AS units, f.codes::float8 AS codes
       FROM unnest($1::text[], $2::text[], $3::bigint[]) AS v (sale_id, item_id, quota),
         LATERAL (SELECT greatest(0, ${unitsSql})::bigint AS units OFFSET 0) AS n,
         LATERAL (SELECT count(*) AS codes FROM (SELECT FROM code c JOIN code_pool p USING (pool_id)
           WHERE p.sale_id = v.sale_id AND p.item_id = v.item_id AND c.state = 'FREE' LIMIT n.units) AS free) AS f
       WHERE f.codes < n.units`,
      [
        texts(vouchers.map(({ saleId }) => saleId)),
        texts(vouchers.map(({ itemId }) => itemId)),
        numbers(vouchers.map(({ quota }) => quota)),
      ],
    );
  }
}
