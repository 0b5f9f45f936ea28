import { Injectable } from '@nestjs/common';
import type { AuditLogEntryView } from '@floodgate/contracts';
import { Database, isoTime, storableJson, type Transaction } from '@floodgate/platform';
import { storeTexts, withTexts } from './audit-texts.js';
import { accountsIn, renamed } from './named-accounts.js';
import { PseudonymStore } from './pseudonym.store.js';

/** The account that the audit log shows for changes that the platform makes by itself. */
export const platformAccount = 'system';

export interface AuditEntry {
  /** The account that made the change, or {@link platformAccount}. */
  accountId: string;
  action: string;
  /** The id of the changed object: a sale, an account, a dead letter. */
  subject: string;
  reason: string | null;
  before: Record<string, unknown> | null;
  after: Record<string, unknown> | null;
}

/** An entry as callers give it. Absent means null. */
type NewEntry = Pick<AuditEntry, 'accountId' | 'action' | 'subject'> & Partial<AuditEntry>;

/** An entry from another service. It may arrive twice, with the same `sourceId`. */
export interface ToldEntry extends AuditEntry {
  sourceId: string;
  atMs: number;
}

/**
 * Records who changed what, with the values before and after, in the transaction of the change. Entries never change, so they contain
 * pseudonyms instead of accounts, and hashes instead of free texts. To erase a person, only the rows behind these are deleted, and the
 * chain of hashes stays valid.
 */
@Injectable()
export class AuditLogStore {
  constructor(
    private readonly database: Database,
    private readonly pseudonyms: PseudonymStore,
  ) {}

  /**
   * Adds an entry. Of `before` and `after`, only the top-level fields that differ are stored. If one of them is null, all fields of the
   * other are stored.
   */
  async add(tx: Transaction, given: NewEntry): Promise<void> {
    const entry = await this.concealed(tx, { reason: null, before: null, after: null, ...given });
    const { accountId, action, subject, reason, before, after } = entry;
    await tx.query(
      'INSERT INTO audit_log (account_id, action, subject, reason, before, after) VALUES ($1, $2, $3, $4, $5, $6)',
      [accountId, action, subject, reason, before && JSON.stringify(before), after && JSON.stringify(after)],
    );
  }

  /** Adds an entry from another service, once for each `sourceId`. */
  async noteTold(named: ToldEntry, tx?: Transaction): Promise<void> {
    if (!tx) return this.database.transaction((own) => this.noteTold(named, own));
    const entry = await this.concealed(tx, named);
    const { sourceId, atMs, accountId, action, subject, reason, before, after } = entry;
    await tx.query(
      `INSERT INTO audit_log (source_id, at, account_id, action, subject, reason, before, after) VALUES ($1, $2, $3, $4, $5, $6, $7, $8)
       ON CONFLICT (source_id) DO NOTHING`,
      [
        sourceId,
        new Date(atMs),
        accountId,
        action,
        subject,
        reason,
        before && storableJson(before),
        after && storableJson(after),
      ],
    );
  }

  /**
   * A page of entries, newest first. If an account or a subject is given, only the entries by this account or about this subject.
   * @param before the id after which the page starts (the `next` of the previous page), or null
   */
  async page(
    { accountId, subject }: { accountId: string | null; subject: string | null },
    before: string | null,
    limit: number,
  ): Promise<{ items: AuditLogEntryView[]; next: string | null }> {
    const rows = await this.database.query<EntryRow>(pageSql, [before, limit + 1, accountId, subject]);
    const shown = await withTexts(this.database, rows.slice(0, limit));
    const accounts = await this.pseudonyms.accountsBehind(this.database, JSON.stringify(shown));
    const items = shown.map((row) => viewOf(renamed(row, accounts)));
    return { items, next: rows.length > limit ? String(shown.at(-1)?.id) : null };
  }

  /**
   * The last entry with this action about a subject, and the values that its fields had then, if they have changed since. Null if there is no
   * such entry.
   */
  async since(subject: string, action: string): Promise<EarlierValues | null> {
    const [row] = await withTexts(this.database, await this.database.query<EarlierValues>(sinceSql, [subject, action]));
    return row ?? null;
  }

  /** Takes the lock that the table's trigger also takes. No entry is added until the transaction ends. */
  async lock(tx: Transaction): Promise<void> {
    await tx.query("SELECT pg_advisory_xact_lock(hashtextextended('audit log of ' || current_schema(), 0))");
  }

  /**
   * An entry as it is stored: with pseudonyms, tokens, and only the fields that differ. The lock comes first, because two entries about the
   * same new accounts could deadlock.
   */
  private async concealed<T extends AuditEntry>(tx: Transaction, entry: T): Promise<T> {
    await this.lock(tx);
    const accounts = accountsIn(entry).filter((account) => account !== platformAccount);
    const named = renamed(entry, await this.pseudonyms.of(tx, accounts));
    return storeTexts(tx, { ...named, ...differences(named.before, named.after) });
  }
}

interface EarlierValues {
  at: Date;
  reason: string | null;
  fields: Record<string, unknown>;
}

const sinceSql = `
WITH entry AS (SELECT id, at, reason FROM audit_log WHERE subject = $1 AND action = $2 ORDER BY id DESC LIMIT 1),
  earlier AS (
    SELECT DISTINCT ON (field) field, a.before -> field AS value
    FROM entry, audit_log a, jsonb_object_keys(a.before || a.after) AS field
    WHERE a.subject = $1 AND a.id > entry.id ORDER BY field, a.id)
SELECT at, reason, coalesce((SELECT jsonb_object_agg(field, value) FROM earlier), '{}') AS fields FROM entry`;

interface EntryRow extends AuditEntry {
  id: number;
  at: Date;
  hash: string;
  intact: boolean;
}

const pageSql = `
SELECT a.id, a.at, a.account_id AS "accountId", a.action, a.subject, a.reason, a.before, a.after, a.hash,
  a.hash = audit_log_hash((SELECT p.hash FROM audit_log p WHERE p.id < a.id ORDER BY p.id DESC LIMIT 1), a) AS intact
FROM audit_log a WHERE ($1::bigint IS NULL OR a.id < $1)
  AND ($3::text IS NULL OR a.account_id IN ($3, (SELECT pseudonym FROM pseudonym WHERE pseudonym.account_id = $3)))
  AND ($4::text IS NULL OR a.subject IN ($4, (SELECT pseudonym FROM pseudonym WHERE pseudonym.account_id = $4)))
ORDER BY a.id DESC LIMIT $2`;

const viewOf = ({ id, at, ...entry }: EntryRow): AuditLogEntryView => ({
  id: String(id),
  at: isoTime(at.getTime()),
  ...entry,
});

/** The fields of two objects that differ as JSON. */
export function differences(
  before: AuditEntry['before'],
  after: AuditEntry['after'],
): Pick<AuditEntry, 'before' | 'after'> {
  if (!before || !after) return { before, after };
  const changed = [...new Set([...Object.keys(before), ...Object.keys(after)])].filter(
    (name) => JSON.stringify(before[name]) !== JSON.stringify(after[name]),
  );
  const only = (from: Record<string, unknown>) =>
    Object.fromEntries(changed.filter((name) => name in from).map((name) => [name, from[name]]));
  return { before: only(before), after: only(after) };
}
