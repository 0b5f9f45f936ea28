import {
  personKey,
  personKeyInSaleSql,
  personKeySql,
  letterCaseKeySql,
  type ItemQuantity,
  type RequestOf,
} from '@floodgate/contracts';
import { numbers, texts, type Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { ItemLimits } from '../steps/purchase-limits.js';
import { isBurnedSql } from '../order/order-transitions.js';
import { keptUnitsSql } from '../order/refunded-units.js';
import { byArrival, type Rank } from './waitlist-rank.js';

/** A waitlist entry that waits for units. */
export interface WaitlistEntry {
  /** Lower values get units first. See `rankOf`. */
  lineNumber: number;
  /** The order of arrival. It decides between entries with the same `lineNumber`. */
  number: number;
  accountId: string;
  /** Empty if the sale has no limit per address. */
  ipHash: string;
  items: ItemQuantity[];
  /** The highest total that the buyer accepts. Null: any. */
  maxTotal: number | null;
  madeAt: Date;
}

export type NewWaitlistEntry = Omit<RequestOf<'make-wish'>, 'saleId'>;

/** What a buyer sees of a waitlist entry. `rid`: the order that got the units, or null. */
export interface StoredWaitlistEntry extends WaitlistEntry {
  rid: string | null;
}

/** Places after this one are not counted. Buyers ask for their place often, and so far back it says little. */
const placeMax = 1_000;

const columns = `line_number AS "lineNumber", number::float8 AS number, account_id AS "accountId", ip_hash AS "ipHash", items,
  max_total::float8 AS "maxTotal", made_at AS "madeAt"`;
/** The key of an account by the rule of the sale `$1`. */
const keySql = (account: string): string =>
  personKeyInSaleSql('(SELECT person_rule FROM sale WHERE sale_id = $1)', account);
/** The waiting entry of the person with the account `$2`. The index `wish_of_key` has this expression. */
const waitingOfPerson = `sale_id = $1 AND coalesce(person, ${letterCaseKeySql('account_id')}) = (SELECT ${keySql('$2::text')}) AND rid IS NULL`;
/** The waitlist entries of the account `$2` that got an order. The index `wish_with_order` has this expression. */
const servedOfAccount = `sale_id = $1 AND ${letterCaseKeySql('account_id')} = ${letterCaseKeySql('$2::text')} AND account_id = $2 AND rid IS NOT NULL`;

/** The waitlist entries for units that come back. A waitlist entry that got an order stays, because it explains the order. */
@Injectable()
export class WaitlistStore {
  /**
   * Adds a waitlist entry, unless this person has the same one already. A waitlist entry for other items replaces
   * the earlier one, and gets a new rank. The waitlist entries of a sale commit in the order of their numbers, so that
   * an export can say which of them were visible when one was served. Call it outside of a transaction: then the next
   * waitlist entry waits only for one statement.
   */
  async add(
    to: Transaction | Database,
    saleId: string,
    { accountId, ipHash, items, maxTotal }: NewWaitlistEntry,
    { lineNumber, isBehindAll }: Rank = byArrival,
  ): Promise<void> {
    // Each part reads the one before it, which fixes their order.
    await to.query(
      `WITH turn AS (SELECT pg_advisory_xact_lock(hashtextextended('wish ' || $1, 0))),
         earlier AS (DELETE FROM wish USING turn WHERE ${waitingOfPerson} AND items <> $3 RETURNING number)
       INSERT INTO wish (sale_id, account_id, person, items, ip_hash, item_id, max_total, in_sequence, line_number)
       SELECT $1, $2, ${keySql('$2::text')}, $3, $4, $5, $6, true,
         greatest($7::int, (SELECT max(line_number) FROM wish WHERE $8 AND sale_id = $1 AND rid IS NULL))
       FROM turn, (SELECT count(*) FROM earlier) AS deleted
       WHERE deleted.count >= 0 ON CONFLICT DO NOTHING`,
      [saleId, accountId, JSON.stringify(items), ipHash, items[0]!.itemId, maxTotal ?? null, lineNumber, isBehindAll],
    );
  }

  /** The waiting entry of this person in the sale, or else the newest served one of this account: no other spelling may see its order. */
  async find(from: Transaction | Database, saleId: string, accountId: string): Promise<StoredWaitlistEntry | null> {
    const [waitlistEntry] = await from.query<StoredWaitlistEntry>({
      name: 'wish-find',
      text: `SELECT ${columns}, rid FROM (SELECT * FROM wish WHERE ${waitingOfPerson} UNION ALL SELECT * FROM wish
          WHERE ${servedOfAccount}) AS wish
        ORDER BY rid IS NULL DESC, wish.number DESC LIMIT 1`,
      values: [saleId, accountId],
    });
    return waitlistEntry ?? null;
  }

  /** What a receipt says about the order that a waitlist entry got. Null if the order was purged. */
  async orderOf(
    from: Transaction | Database,
    saleId: string,
    rid: string,
  ): Promise<{ number: number; reservedAtMs: number } | null> {
    const [order] = await from.query<{ number: number; reservedAt: Date }>({
      name: 'wish-order',
      text: 'SELECT number::float8 AS number, reserved_at AS "reservedAt" FROM orders WHERE sale_id = $1 AND rid = $2',
      values: [saleId, rid],
    });
    return order ? { number: order.number, reservedAtMs: order.reservedAt.getTime() } : null;
  }

  /** The place of a waiting entry, from 1, or null if it is higher than {@link placeMax}. */
  async placeOf(
    from: Transaction | Database,
    saleId: string,
    { lineNumber, number }: WaitlistEntry,
  ): Promise<number | null> {
    const [row] = await from.query<{ place: number }>({
      name: 'wish-place',
      text: `SELECT count(*)::int AS place FROM (
          SELECT FROM wish WHERE sale_id = $1 AND (line_number, number) <= ($2, $3) AND rid IS NULL
          ORDER BY line_number DESC, number DESC LIMIT ${placeMax + 1}) AS ahead`,
      values: [saleId, lineNumber, number],
    });
    return row!.place > placeMax ? null : row!.place;
  }

  /** Deletes the waiting entry of this person, if there is one. */
  async withdraw(from: Transaction | Database, saleId: string, accountId: string): Promise<void> {
    await from.query(`DELETE FROM wish WHERE ${waitingOfPerson}`, [saleId, accountId]);
  }

  /** Deletes the waiting entries of these people in all sales. */
  async withdrawAll(from: Transaction | Database, accountIds: readonly string[]): Promise<void> {
    await from.query(`DELETE FROM wish WHERE ${personKeySql('account_id')} = ANY($1) AND rid IS NULL`, [
      texts(accountIds.map(personKey)),
    ]);
  }

  /**
   * The next waiting entries whose first item fits into `left`, in their sequence. They cannot change until the
   * transaction ends. `newest` is the highest number that the sale's entries have at this moment.
   */
  async next(
    tx: Transaction,
    saleId: string,
    { left, after, limit }: { left: ReadonlyMap<string, number>; after: WaitlistEntry | undefined; limit: number },
  ): Promise<(WaitlistEntry & { newest: number })[]> {
    return tx.query<WaitlistEntry & { newest: number }>({
      name: 'wishes-next',
      text: `SELECT w.*, (SELECT max(number)::float8 FROM wish WHERE sale_id = $1) AS newest
        FROM unnest($2::text[], $3::int[]) AS free (item_id, units) CROSS JOIN LATERAL (
          SELECT ${columns} FROM wish
          WHERE sale_id = $1 AND item_id = free.item_id AND rid IS NULL AND (line_number, number) > ($4, $5)
            AND (items -> 0 ->> 'quantity')::int <= free.units
          ORDER BY line_number, wish.number LIMIT $6 FOR UPDATE) AS w
        ORDER BY w."lineNumber", w.number LIMIT $6`,
      values: [
        saleId,
        texts([...left.keys()]),
        numbers([...left.values()]),
        after?.lineNumber ?? 0,
        after?.number ?? 0,
        limit,
      ],
    });
  }

  /** The limits per account of each of these items that the sale has. */
  async limitsOfItems(
    tx: Transaction,
    saleId: string,
    items: readonly ItemQuantity[],
  ): Promise<Map<string, ItemLimits>> {
    const rows = await tx.query<ItemLimits & { itemId: string }>(
      `SELECT item_id AS "itemId", per_account AS "perAccount", product_no AS "productNo", product_limit AS "productLimit"
       FROM sale_item WHERE sale_id = $1 AND item_id = ANY($2)`,
      [saleId, texts(items.map(({ itemId }) => itemId))],
    );
    return new Map(rows.map((row) => [row.itemId, row]));
  }

  /** The units that buyers with the addresses of these waitlist entries have reserved or paid, by hash of the address. */
  async unitsByAddress(
    tx: Transaction,
    saleId: string,
    waitlist: readonly Pick<WaitlistEntry, 'ipHash'>[],
  ): Promise<Map<string, number>> {
    const rows = await tx.query<{ ipHash: string; units: number }>({
      name: 'wishes-addresses',
      text: `SELECT o.ip_hash AS "ipHash", sum(${keptUnitsSql})::int AS units
        FROM orders o CROSS JOIN LATERAL jsonb_to_recordset(o.items) AS i("itemId" text, quantity int)
        WHERE o.sale_id = $1 AND o.ip_hash = ANY($2) AND (o.state <> 'CLOSED' OR ${isBurnedSql}) GROUP BY o.ip_hash`,
      values: [saleId, texts([...new Set(waitlist.map(({ ipHash }) => ipHash))])],
    });
    return new Map(rows.map(({ ipHash, units }) => [ipHash, units]));
  }

  /** Notes which order each of these waitlist entries got. @param newest of the first call of {@link next} */
  async noteOrders(
    tx: Transaction,
    saleId: string,
    waitlist: readonly WaitlistEntry[],
    orders: readonly { rid: string }[],
    { gotKeptUnits, newest }: { gotKeptUnits: boolean; newest: number },
  ): Promise<void> {
    if (waitlist.length === 0) return;
    await tx.query({
      name: 'wishes-note-orders',
      text: `UPDATE wish w SET rid = n.rid, got_kept_units = $4, newest_when_served = $5
        FROM unnest($2::bigint[], $3::text[]) AS n (number, rid) WHERE w.sale_id = $1 AND w.number = n.number`,
      values: [
        saleId,
        numbers(waitlist.map(({ number }) => number)),
        texts(orders.map(({ rid }) => rid)),
        gotKeptUnits,
        newest,
      ],
    });
  }

  /** A number that Redis has given in this sale; 1 if there is no order yet. */
  async givenNumber(tx: Transaction, saleId: string): Promise<number> {
    const [order] = await tx.query<{ number: number }>(
      'SELECT number::float8 AS number FROM orders WHERE sale_id = $1 LIMIT 1',
      [saleId],
    );
    return order?.number ?? 1;
  }

  /**
   * Of these waitlist entries, keeps those waiting whose buyer has an unpaid order, because the limit allows them again
   * if that order ends. Later waitlist entries get units before them, so they leave the sequence that an export proves.
   * Returns their numbers.
   */
  async skipWhilePaying(tx: Transaction, saleId: string, waitlist: readonly WaitlistEntry[]): Promise<Set<number>> {
    if (waitlist.length === 0) return new Set();
    const rows = await tx.query<{ number: number }>(
      `UPDATE wish SET in_sequence = false WHERE sale_id = $1 AND number = ANY($2) AND ${keySql('account_id')} IN (
         SELECT ${keySql('o.account_id')} FROM orders o WHERE o.sale_id = $1 AND (o.state = 'PENDING' OR o.state IN ('CLOSING', 'STUCK')))
       RETURNING number::float8 AS number`,
      [saleId, numbers(waitlist.map(({ number }) => number))],
    );
    return new Set(rows.map(({ number }) => number));
  }

  async remove(tx: Transaction, saleId: string, waitlist: readonly WaitlistEntry[]): Promise<void> {
    if (waitlist.length === 0) return;
    await tx.query({
      name: 'wishes-remove',
      text: 'DELETE FROM wish WHERE sale_id = $1 AND number = ANY($2)',
      values: [saleId, numbers(waitlist.map(({ number }) => number))],
    });
  }
}
