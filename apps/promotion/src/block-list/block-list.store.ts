import { Injectable } from '@nestjs/common';
import { accept, personSql, refuse, type Block, type BlockView, type Outcome } from '@floodgate/contracts';
import { Database, isoTime, Outbox, type Transaction } from '@floodgate/platform';
import { AuditLogStore } from '../audit-log/audit-log.store.js';

const pageMax = 5_000;

interface BlockRow {
  account_id: string;
  version: number;
  blocked: boolean;
  reason: string | null;
  until: Date | null;
  actor: string;
  blocked_at: Date;
}

export interface NewBlock {
  accountId: string;
  reason: string | null;
  /** When the block ends. Null if it has no end. */
  untilMs: number | null;
  actor: string;
}

/**
 * Stores the accounts that may not buy. Each change writes its row, its audit log entry and the event for the gateways in one transaction.
 */
@Injectable()
export class BlockListStore {
  constructor(
    private readonly database: Database,
    private readonly auditLog: AuditLogStore,
    private readonly outbox: Outbox,
  ) {}

  /** The account's block, or null if it has none now. */
  async find(accountId: string, from: Database | Transaction = this.database): Promise<BlockView | null> {
    const [row] = await from.query<BlockRow>(blockSql, [accountId]);
    return row ? viewOf(row) : null;
  }

  async block(entry: NewBlock): Promise<BlockView> {
    return this.database.transaction((tx) => this.blockIn(tx, entry));
  }

  /** Blocks an account, or changes its block, in the caller's transaction. */
  async blockIn(tx: Transaction, { accountId, reason, untilMs, actor }: NewBlock): Promise<BlockView> {
    const before = await this.lock(tx, accountId);
    const [row] = await tx.query<BlockRow>(
      `INSERT INTO block_list (account_id, version, blocked, reason, until, actor, blocked_at)
       SELECT coalesce((SELECT account_id FROM block_list WHERE ${isPersonSql} ORDER BY version DESC LIMIT 1), $1), ${nextVersionSql}, true, $2, $3, $4, clock_timestamp()
       ON CONFLICT (account_id) DO UPDATE SET version = excluded.version, blocked = true, reason = excluded.reason, until = excluded.until,
         actor = excluded.actor, blocked_at = excluded.blocked_at
       RETURNING *`,
      [accountId, reason, untilMs === null ? null : new Date(untilMs), actor],
    );
    const after = viewOf(row!);
    await this.auditLog.add(tx, {
      accountId: actor,
      action: 'block',
      subject: accountId,
      reason,
      before: before && { ...before },
      after: { ...after },
    });
    await this.tell(tx, row!);
    return after;
  }

  /** `NOT_FOUND` if the account is not blocked. */
  async lift(accountId: string, actor: string): Promise<Outcome<null>> {
    return this.database.transaction(async (tx) => {
      const before = await this.lock(tx, accountId);
      if (!before) return refuse('NOT_FOUND', 'This account is not blocked.');
      const rows = await tx.query<BlockRow>(
        `UPDATE block_list b SET blocked = false, version = lifted.version
         FROM (SELECT account_id, ${nextVersionSql} - 1 + row_number() OVER () AS version FROM block_list WHERE blocked AND ${isPersonSql}) AS lifted
         WHERE b.account_id = lifted.account_id RETURNING b.*`,
        [accountId],
      );
      await this.auditLog.add(tx, { accountId: actor, action: 'unblock', subject: accountId, before: { ...before } });
      await this.tell(tx, ...rows);
      return accept(null);
    });
  }

  /** The changes after this version, oldest first. After version 0, only the active blocks. */
  async changes(after: number): Promise<{ entries: Block[]; more: boolean }> {
    const rows = await this.database.query<BlockRow>(
      `${selectSql} WHERE version > $1 AND ($1 > 0 OR ${holdsSql}) ORDER BY version LIMIT $2`,
      [after, pageMax + 1],
    );
    return { entries: rows.slice(0, pageMax).map(entryOf), more: rows.length > pageMax };
  }

  /**
   * Locks the list, so that versions are committed in their order: a reader that has read up to one version has missed none before it.
   * @returns the current block of the account
   */
  private async lock(tx: Transaction, accountId: string): Promise<BlockView | null> {
    await tx.query("SELECT pg_advisory_xact_lock(hashtextextended('block list of ' || current_schema(), 0))");
    return this.find(accountId, tx);
  }

  private async tell(tx: Transaction, ...rows: BlockRow[]): Promise<void> {
    await this.outbox.add(tx, 'block-list.changed', [{ entries: rows.map(entryOf) }]);
  }
}

const selectSql = 'SELECT account_id, version, blocked, reason, until, actor, blocked_at FROM block_list';
/** Whether a row is about the person `$1`. Earlier releases have stored one row for each spelling. */
const isPersonSql = `${personSql('account_id')} = ${personSql('$1::text')}`;
const holdsSql = '(blocked AND (until IS NULL OR until > clock_timestamp()))';
const blockSql = `${selectSql} WHERE ${isPersonSql} AND ${holdsSql} ORDER BY version DESC`;
/** Contains the time, so that versions still increase after a backup was restored. Gateways keep the newest version of each block. */
const nextVersionSql =
  '(SELECT greatest(coalesce(max(version), 0) + 1, (extract(epoch FROM clock_timestamp()) * 1000)::bigint) FROM block_list)';

const entryOf = (row: BlockRow): Block => ({
  accountId: row.account_id,
  version: row.version,
  blocked: row.blocked,
  untilMs: row.until?.getTime() ?? null,
});

const viewOf = (row: BlockRow): BlockView => ({
  accountId: row.account_id,
  reason: row.reason,
  until: row.until && isoTime(row.until.getTime()),
  actor: row.actor,
  blockedAt: isoTime(row.blocked_at.getTime()),
});
