import { Database, numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { OldCodeStore } from '../../stock/codes/import/old-code.store.js';
import { isRefundedByItemSql } from '../order/order-lines-sql.js';
import { notifyPartner } from '../order/notify-partner.js';

/** A code that belongs to an order. */
export interface OwnedCode {
  codeId: number;
  poolId: number;
  itemId: string;
  fingerprint: string;
  keyId: string;
  sealed: string;
  state: 'ISSUED' | 'REDEEMED' | 'BURNED';
}

export interface Ownership {
  codeId: number;
  owner: string;
}

/** Which order owns which code: the authoritative record. A code goes from FREE to one owner, by compare-and-set. */
@Injectable()
export class CodeOwnerStore {
  constructor(private readonly oldCodes: OldCodeStore) {}

  /**
   * Assigns free codes to new owners, and returns the assigned ones. A code that has an owner keeps it. An old code is
   * deleted instead if another code of the merchant has the same text ({@link OldCodeStore.dropRepeated}).
   */
  async give(tx: Transaction, wanted: readonly Ownership[]): Promise<Ownership[]> {
    if (wanted.length === 0) return [];
    const given = await tx.query<Ownership & { isOld: boolean }>({
      name: 'code-give',
      text: `UPDATE code c SET owner = w.owner, state = 'ISSUED' FROM unnest($1::bigint[], $2::text[]) AS w (code_id, owner)
        WHERE c.code_id = w.code_id AND c.owner IS NULL
        RETURNING c.code_id::float8 AS "codeId", c.owner, c.tableoid = 'code'::regclass AS "isOld"`,
      values: [numbers(wanted.map((one) => one.codeId)), texts(wanted.map((one) => one.owner))],
    });
    const old = given.filter(({ isOld }) => isOld).map(({ codeId }) => codeId);
    const dropped = new Set(await this.oldCodes.dropRepeated(tx, old));
    return given.filter(({ codeId }) => !dropped.has(codeId)).map(({ codeId, owner }) => ({ codeId, owner }));
  }

  /** Makes issued codes free again. */
  async free(tx: Transaction, codeIds: readonly number[]): Promise<void> {
    if (codeIds.length === 0) return;
    await tx.query(
      `UPDATE code SET owner = NULL, state = 'FREE' WHERE code_id = ANY($1::bigint[]) AND state = 'ISSUED'`,
      [numbers(codeIds)],
    );
  }

  /** Makes issued codes unusable. Their owner stays on record. */
  async burn(tx: Transaction, codeIds: readonly number[]): Promise<void> {
    if (codeIds.length === 0) return;
    await tx.query(`UPDATE code SET state = 'BURNED' WHERE code_id = ANY($1::bigint[]) AND state = 'ISSUED'`, [
      numbers(codeIds),
    ]);
  }

  async redeem(tx: Transaction, codeIds: readonly number[]): Promise<void> {
    await tx.query(
      `UPDATE code SET state = 'REDEEMED', redeemed_at = clock_ms() WHERE code_id = ANY($1::bigint[]) AND state = 'ISSUED'`,
      [numbers(codeIds)],
    );
  }

  /** Null if the code is not redeemed. */
  async redeemedAt(tx: Transaction, codeId: number): Promise<Date | null> {
    const [row] = await tx.query<{ at: Date | null }>('SELECT redeemed_at AS at FROM code WHERE code_id = $1', [
      codeId,
    ]);
    return row?.at ?? null;
  }

  /**
   * Assigns `count` free codes to an owner, all or none, without asking Redis. Takes them from the end of the pool,
   * which Redis dispenses last. If Redis does dispense one of them, the issuer finds that it has an owner.
   */
  async takeFree(tx: Transaction, poolId: number, count: number, owner: string): Promise<number[] | 'short'> {
    const taken: number[] = [];
    while (taken.length < count) {
      const missing = count - taken.length;
      const found = await tx.query<{ codeId: number }>(
        `SELECT code_id::float8 AS "codeId" FROM code WHERE pool_id = $1 AND state = 'FREE' ORDER BY code_id DESC
         LIMIT $2 FOR UPDATE SKIP LOCKED`,
        [poolId, missing],
      );
      if (found.length < missing) return 'short';
      const wanted = found.map(({ codeId }) => ({ codeId, owner }));
      const given = await this.give(tx, wanted);
      taken.push(...given.map(({ codeId }) => codeId));
    }
    return taken;
  }

  /** The codes of these owners that were issued or redeemed, in the order of their import; burned ones only on request. */
  async ofOwners(
    from: Transaction | Database,
    owners: readonly string[],
    withBurned = false,
  ): Promise<(OwnedCode & { owner: string })[]> {
    if (owners.length === 0) return [];
    return from.query({
      name: 'code-of-owners',
      text: `SELECT c.owner, c.code_id::float8 AS "codeId", c.pool_id AS "poolId", p.item_id AS "itemId",
          encode(c.fingerprint, 'hex') AS fingerprint, c.key_id AS "keyId", encode(c.sealed, 'hex') AS sealed, c.state
        FROM code c JOIN code_pool p USING (pool_id) WHERE c.owner = ANY($1) AND (c.state <> 'BURNED' OR $2) ORDER BY c.code_id`,
      values: [texts(owners), withBurned],
    });
  }

  /**
   * Burns the issued codes of these owners, or frees them if the item's policy says so. Redeemed ones stay as they are.
   * @param only leaves the other codes to their owners
   * @returns what became of each code
   */
  async refund(
    tx: Transaction,
    owners: readonly string[],
    only?: readonly number[],
  ): Promise<{ owner: string; codeId: number; now: 'BURNED' | 'FREE' }[]> {
    if (owners.length === 0) return [];
    return tx.query({
      name: 'code-refund',
      text: `WITH due AS (SELECT c.code_id, c.owner, p.on_refund FROM code c JOIN code_pool p USING (pool_id)
          WHERE c.owner = ANY($1) AND c.state = 'ISSUED' AND ($2::bigint[] IS NULL OR c.code_id = ANY($2))
          ORDER BY c.code_id FOR UPDATE OF c)
        UPDATE code c SET state = CASE WHEN due.on_refund = 'return' THEN 'FREE'
          ELSE 'BURNED' END, owner = CASE WHEN due.on_refund = 'return' THEN NULL ELSE due.owner END
        FROM due WHERE c.code_id = due.code_id RETURNING due.owner, c.code_id::float8 AS "codeId", c.state AS now`,
      values: [texts(owners), only ? numbers(only) : null],
    });
  }

  /** Whether all money of an order has been returned, or is being returned. After partial refunds, the buyer keeps the other codes. */
  async isPaidBack(tx: Transaction, { saleId, rid }: { saleId: string; rid: string }): Promise<boolean> {
    const rows = await tx.query(
      `SELECT FROM payment p WHERE p.sale_id = $1 AND p.rid = $2 AND p.pays AND NOT ${isRefundedByItemSql}
         AND (p.state = 'REFUNDED' OR EXISTS (SELECT FROM refund r WHERE r.payment_id = p.payment_id AND NOT r.is_part))`,
      [saleId, rid],
    );
    return rows.length > 0;
  }

  /** Records who did what to an owner's codes. A partner that has sold them is told what staff did. */
  async record(
    tx: Transaction,
    event: string,
    entry: { actor: string; owner: string; reason?: string; codeIds: readonly number[] },
  ): Promise<void> {
    await tx.query(
      'INSERT INTO code_event (event, actor, owner, reason, code_ids) VALUES ($1, $2, $3, $4, $5::bigint[])',
      [event, entry.actor, entry.owner, entry.reason ?? '', numbers(entry.codeIds)],
    );
    if (event === 'redeemed' || event === 'reissued') await notifyPartner(tx, entry.owner);
  }
}
