import { Injectable } from '@nestjs/common';
import {
  accept,
  isRehearsalSql,
  namesOf,
  refuse,
  saleTerms,
  type Ask,
  type ChangedPrice,
  type MessageBody,
  type Outcome,
  type Refusal,
  type StoredSaleState,
} from '@floodgate/contracts';
import { Database, Outbox, type Transaction } from '@floodgate/platform';
import { AudienceMembers } from '../audience/audience.members.js';
import { AuditLogStore } from '../audit-log/audit-log.store.js';
import { notFound } from './draft/edit-sale.js';
import { judgeSale } from './judge/judge-sale.js';
import { hasSameWords, SaleWords } from './search/sale-words.store.js';
import { idOfItem, type Sale } from './sale.js';
import { saleDocument } from './sale.view.js';
import {
  auditedPart,
  briefSaleSql,
  insertSale,
  lockSale,
  publishedSql,
  saleOf,
  selectSales,
  selectSaleSql,
  updateSale,
  type SaleRow,
} from './sale.rows.js';

/**
 * The most items, and characters of descriptions, in a page of sales, so that the answer is not too large for the broker. One sale alone may
 * have more characters.
 */
const itemsPerPageMax = 5_000;
const charactersPerPageMax = 2_000_000;
const publishedPerPage = 20;
/** How long gateways show a sale after its end. */
const publishedAfterEndMs = 2 * 24 * 3_600_000;
/** States in which only staff can see a sale. */
const unpublished: readonly StoredSaleState[] = ['DRAFT', 'SUBMITTED', 'REJECTED'];
const isPublic = ({ state }: Sale): boolean => !unpublished.includes(state);

/** A request that has an idempotency key. Both texts are hashes; `key` also covers the account and the route. */
export interface KeyedRequest {
  key: string;
  body: string;
}

/** Which sales a list has. */
type SaleFilter = Omit<Ask<'list-sales'>, 'actor' | 'limit' | 'cursor'>;

/** The author of a change, for the audit log. */
export interface Change {
  accountId: string;
  action: string;
  reason?: string | null;
}

/** Stores the sales. Each change writes the sale's row, its audit log entry and the message to other services in one transaction. */
@Injectable()
export class SaleStore {
  constructor(
    private readonly database: Database,
    private readonly auditLog: AuditLogStore,
    private readonly outbox: Outbox,
    private readonly members: AudienceMembers,
    private readonly words: SaleWords,
  ) {}

  /**
   * Stores a new sale. If an earlier request with the same key has stored one, returns that sale instead, as it is now. Refuses with
   * `IDEMPOTENCY_KEY_REUSED` if the earlier request was another one.
   */
  async insert(sale: Sale, request: KeyedRequest | null = null): Promise<Outcome<{ sale: Sale; isNew: boolean }>> {
    return this.database.transaction(async (tx) => {
      const earlier = request && (await this.madeBy(tx, request));
      if (earlier) return earlier;
      await this.add(tx, sale);
      if (request)
        await tx.query('UPDATE sale SET request_key = $2, request_body = $3 WHERE id = $1', [
          sale.id,
          request.key,
          request.body,
        ]);
      return accept({ sale, isNew: true });
    });
  }

  /** Stores a new sale in the caller's transaction. */
  async add(tx: Transaction, sale: Sale): Promise<void> {
    await tx.query(insertSale(sale));
    if (sale.audience) await this.members.add(tx, sale, sale.audience.accounts);
    const after = auditedPart(sale);
    await this.auditLog.add(tx, { accountId: sale.merchantId, action: 'create', subject: sale.id, after });
  }

  private async madeBy(
    tx: Transaction,
    { key, body }: KeyedRequest,
  ): Promise<Outcome<{ sale: Sale; isNew: false }> | null> {
    // The same request may be running at this moment.
    await tx.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [key]);
    const [row] = await tx.query<SaleRow & { request_body: string }>(
      `${selectSaleSql.replace('SELECT ', 'SELECT request_body, ')} WHERE request_key = $1`,
      [key],
    );
    if (!row) return null;
    return row.request_body === body
      ? accept({ sale: saleOf(row), isNew: false })
      : refuse('IDEMPOTENCY_KEY_REUSED', 'This key was used to make another sale.');
  }

  async find(id: string): Promise<Sale | null> {
    const [sale] = await selectSales(this.database, 'id = $1', [id]);
    return sale ?? null;
  }

  /**
   * A page of sales without rehearsals, newest first. A page has fewer sales if they have many items.
   * @param filter the merchant, the state and the opening times of the sales to return, or null. A state can depend on the time `nowMs`.
   * `brief`: items have only their quota
   * @param before the position after which the page starts (the `next` of the previous page), or null
   */
  async page(
    { merchantId = null, state = null, nowMs, opensFromMs = null, opensUntilMs = null, brief }: SaleFilter,
    before: string | null,
    limit: number,
  ): Promise<{ sales: Sale[]; next: string | null }> {
    const rows = await this.database.query<SaleRow>(
      `${brief ? briefSaleSql : selectSaleSql} WHERE ($1::text IS NULL OR merchant_id = $1) AND ($2::bigint IS NULL OR position < $2)
         AND ($4::text IS NULL OR ${stateAtSql('$5::timestamptz')} = $4)
         AND ($6::timestamptz IS NULL OR opens_at >= $6) AND ($7::timestamptz IS NULL OR opens_at < $7) AND NOT ${isRehearsalSql('id')} ORDER BY position DESC LIMIT $3`,
      [merchantId, before, limit + 1, state, new Date(nowMs), dateOf(opensFromMs), dateOf(opensUntilMs)],
    );
    return cut(rows, limit, (row) => String(row.position), brief ? Infinity : itemsPerPageMax);
  }

  /**
   * A page of the public sales, sorted by id, without sales that ended two days ago or earlier.
   * @param since the `mark` of an earlier list, to get only the sales that changed since then; null for all sales
   * @returns `mark`: the id of the oldest transaction that was still open. The changes of this and later transactions may be missing
   */
  async published(
    after: string | null,
    since: string | null,
    nowMs: number,
  ): Promise<{ sales: Sale[]; next: string | null; mark: string }> {
    const [now] = await this.database.query<{ mark: string }>(
      'SELECT pg_snapshot_xmin(pg_current_snapshot())::text AS mark',
    );
    const rows = await this.database.query<SaleRow>(publishedSql, [
      after ?? '',
      new Date(nowMs - publishedAfterEndMs),
      publishedPerPage + 1,
      since ?? '0',
    ]);
    return { ...cut(rows, publishedPerPage, (row) => row.id), mark: now!.mark };
  }

  /**
   * Changes one sale. `decide` returns the new fields or a refusal. It runs while the row is locked, so that concurrent changes cannot
   * overwrite each other. The version increases by one. If `decide` or `judgeSale` refuses, nothing changes. Refuses with `NOT_FOUND` if there is no such
   * sale.
   */
  async change(id: string, change: Change, decide: (sale: Sale) => Outcome<Partial<Sale>>): Promise<Outcome<Sale>> {
    return this.database.transaction(async (tx) => {
      const sale = await lockSale(tx, id);
      if (!sale) return notFound();
      const decision = decide(sale);
      if (!decision.ok) return decision;
      // Two sessions that change at the same moment must see each other.
      if (sale.activity?.oneSessionPerBuyer)
        await tx.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [`sessions of ${sale.activity.id}`]);
      const refusal = await this.judge(sale, decision.value, tx);
      return refusal ?? accept(await this.write(tx, sale, change, decision.value));
    });
  }

  /** Why {@link change} would refuse these new fields; null if it would not. */
  async judge(
    sale: Sale,
    changes: Partial<Sale>,
    from: Database | Transaction = this.database,
  ): Promise<Refusal | null> {
    const { activity } = sale;
    const sessions = activity?.oneSessionPerBuyer ? await selectSales(from, 'activity_id = $1', [activity.id]) : [];
    return judgeSale(sale, changes, sessions, Date.now());
  }

  /** Changes a sale whose row the caller's transaction has locked. */
  async write(tx: Transaction, before: Sale, change: Change, changes: Partial<Sale>): Promise<Sale> {
    const after = changed(before, changes);
    await tx.query(updateSale(after));
    if (isPublic(after) && (!isPublic(before) || !hasSameWords(before, after))) await this.words.note(tx, after);
    if (after.audience !== before.audience) await this.members.change(tx, after, before.audience);
    const entry = { ...change, subject: after.id, before: auditedPart(before), after: auditedPart(after) };
    await this.auditLog.add(tx, entry);
    await this.announce(tx, after, before.isCopied ?? false, isReworded(before, after));
    return after;
  }

  /** Deletes a sale with its audience, unless `judge` refuses. Refuses with `NOT_FOUND` if there is no such sale. */
  async delete(id: string, accountId: string, judge: (sale: Sale) => Outcome<null>): Promise<Outcome<null>> {
    return this.database.transaction(async (tx) => {
      const sale = await lockSale(tx, id);
      if (!sale) return notFound();
      const judged = judge(sale);
      if (!judged.ok) return judged;
      await this.members.remove(tx, id);
      await tx.query('DELETE FROM sale WHERE id = $1', [id]);
      if (sale.activity)
        await tx.query('DELETE FROM activity WHERE id = $1 AND NOT EXISTS (SELECT FROM sale WHERE activity_id = $1)', [
          sale.activity.id,
        ]);
      await this.auditLog.add(tx, { accountId, action: 'delete', subject: id, before: auditedPart(sale) });
      return judged;
    });
  }

  /**
   * Requests the arming of these sales: publishes `sale.approved`, and stores the time of the request. Repeated requests do no harm.
   * @param nowMs the time that is stored
   */
  async askToArm(tx: Transaction, sales: readonly Sale[], nowMs: number): Promise<void> {
    await tx.query(
      'UPDATE sale SET arm_asked_at = $2, arm_asks = arm_asks + 1, held_back_at = NULL WHERE id = ANY($1)',
      [sales.map((sale) => sale.id), new Date(nowMs)],
    );
    await this.outbox.add(tx, 'sale.approved', sales.map(saleDocument));
  }

  /** Stores why an approved sale is not armed. The version does not change, because other services do not need the error. */
  async noteArmError(id: string, error: string): Promise<void> {
    await this.database.query("UPDATE sale SET arm_error = $2 WHERE id = $1 AND state = 'APPROVED'", [
      id,
      error.replaceAll('\u0000', '').slice(0, 500),
    ]);
  }

  /** Publishes a change of a public sale. This includes approved sales that are not armed yet, because gateways show upcoming sales. */
  private async announce(tx: Transaction, after: Sale, askedBefore: boolean, reworded: boolean): Promise<void> {
    if (!isPublic(after)) return;
    await this.outbox.add(tx, 'sale.changed', [
      {
        saleId: after.id,
        version: after.version,
        state: after.state,
        beforeArming: !askedBefore,
        ...(after.neverOpened ? { neverOpened: true } : {}),
        ...(after.endedAtMs === undefined ? {} : { endedAtMs: after.endedAtMs }),
        opensAtMs: after.opensAtMs,
        closesAtMs: after.closesAtMs,
        paymentWindowMs: after.paymentWindowSeconds * 1_000,
        ...(after.collectByMs === null ? {} : { collectByMs: after.collectByMs }),
        recipient: after.recipient,
        ...changedPrices(after),
        ...(reworded ? { reworded } : {}),
      },
    ]);
  }
}

/** The prices that have changed since the order service copied the sale. */
function changedPrices(sale: Sale): Pick<MessageBody<'sale.changed'>, 'prices'> {
  const prices = sale.items.flatMap((item): ChangedPrice[] => {
    const { price, listPrice, priceFromMs: fromMs } = item;
    if (fromMs === undefined) return [];
    return [{ itemId: idOfItem(sale, item), price: price.amount, listPrice: listPrice?.amount ?? null, fromMs }];
  });
  return prices.length > 0 ? { prices } : {};
}

/** The terms that gateways use, without those that `sale.changed` has itself. */
const rereadTerms = namesOf(saleTerms).filter(
  (name) => saleTerms[name].buyers !== 'hidden' && !['opensAtMs', 'closesAtMs', 'recipient'].includes(name),
);

/** Whether gateways must read a public sale again. */
const isReworded = (before: Sale, after: Sale): boolean =>
  isPublic(before) && ([...rereadTerms, 'items', 'audience'] as const).some((field) => before[field] !== after[field]);

function changed(before: Sale, changes: Partial<Sale>): Sale {
  const nowMs = Date.now();
  const after: Sale = { ...before, ...changes, version: before.version + 1, updatedAtMs: nowMs };
  const ends = (after.state === 'ENDED' || after.state === 'WITHDRAWN') && after.endedAtMs === undefined;
  return ends ? { ...after, endedAtMs: nowMs } : after;
}

const dateOf = (ms: number | null): Date | null => (ms === null ? null : new Date(ms));

function cut(
  rows: SaleRow[],
  limit: number,
  key: (row: SaleRow) => string,
  itemsMax = itemsPerPageMax,
): { sales: Sale[]; next: string | null } {
  let [itemCount, characters] = [0, 0];
  const fitting = rows.slice(0, limit).filter((row, index) => {
    itemCount += row.items.length;
    characters += described(row) + row.items.reduce((sum, item) => sum + described(item), 0);
    return index === 0 || (itemCount <= itemsMax && characters <= charactersPerPageMax);
  });
  const last = fitting.at(-1);
  return { sales: fitting.map(saleOf), next: last && fitting.length < rows.length ? key(last) : null };
}

const described = ({ description }: { description?: string | null }): number => description?.length ?? 0;

/** The state of a sale at a time, as an SQL expression. It must have the same rules as `saleStateAt`. */
const stateAtSql = (
  now: string,
): string => `CASE WHEN state = 'ARMED' AND ${now} >= opens_at AND ${now} < closes_at THEN 'OPEN'
  WHEN state IN ('APPROVED', 'ARMED', 'PAUSED') AND ${now} >= closes_at THEN 'ENDED' ELSE state END`;
