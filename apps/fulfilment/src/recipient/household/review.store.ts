import type { Schema } from '@floodgate/contracts';
import { Database, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { scopeValues, type SearchScope } from '../../common/search-scope.js';
import { awaitsReviewSql, hasLeftSql } from './household-sql.js';

export type Review = Schema<'HouseholdReview'>;

const membersSql = `recipient r JOIN sold_order o USING (rid) JOIN merchant m USING (merchant_no)
  WHERE ($1::text IS NULL OR m.merchant_id = $1)`;
const heldSql = `${membersSql} AND ($2::text IS NULL OR o.sale_id = $2) AND ${awaitsReviewSql}`;

/** Groups of orders that share a household, as staff review them. */
@Injectable()
export class ReviewStore {
  constructor(private readonly database: Database) {}

  async heldOrders(scope: SearchScope): Promise<string[]> {
    const rows = await this.database.query<{ rid: string }>(`SELECT rid FROM ${heldSql}`, scopeValues(scope));
    return rows.map(({ rid }) => rid);
  }

  /** The sorted IDs of the groups that have an order on hold. */
  async pending(scope: SearchScope): Promise<string[]> {
    const rows = await this.database.query<{ id: string }>(
      `SELECT DISTINCT r.household_group AS id FROM ${heldSql} ORDER BY 1`,
      scopeValues(scope),
    );
    return rows.map(({ id }) => id);
  }

  /** @param merchantId null for staff who see every merchant */
  read(
    ids: readonly string[],
    merchantId: string | null,
    from: Database | Transaction = this.database,
  ): Promise<Review[]> {
    return from.query<Review>(
      `SELECT r.household_group AS id, o.sale_id AS "saleId",
         to_hex(hashtextextended(string_agg(rid || r.household_hashes::text, '' ORDER BY rid), 0)) AS version,
         jsonb_agg(jsonb_build_object('id', rid, 'status',
           CASE WHEN ${hasLeftSql} THEN 'shipped' WHEN r.household_flagged THEN 'held' ELSE 'released' END,
           'editedOnHold', r.edited_on_hold)
           ORDER BY o.paid_at, rid) AS orders
       FROM ${membersSql} AND r.household_group = ANY ($2::text[]) GROUP BY 1, 2 ORDER BY 1`,
      [merchantId, texts(ids)],
    );
  }

  /** Allows the orders to share their current homes and phone numbers. Returns the number of orders that needed this. */
  async release(tx: Transaction, rids: readonly string[]): Promise<string[]> {
    const rows = await tx.query<{ rid: string }>(
      'UPDATE recipient SET household_released = household_hashes WHERE rid = ANY ($1::text[]) AND household_flagged RETURNING rid',
      [texts(rids)],
    );
    return rows.map(({ rid }) => rid);
  }
}
