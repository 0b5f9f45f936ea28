import { randomBytes } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { apiKeysMax, type ActiveKey, type ApiKeyView, type KeyRight, type Page } from '@floodgate/contracts';
import { Database, texts } from '@floodgate/platform';
import { AuditLogStore } from '../audit-log/audit-log.store.js';

export interface NewKey {
  merchantId: string;
  name: string;
  rights: KeyRight[];
  expiresAtMs: number | null;
  hash: string;
  ending: string;
  createdBy: string;
}
export type KeyFault = 'expired' | 'name-taken' | 'too-many';

/** Stores the keys for machines, each only as a hash. A change and its audit log entry are written in one transaction. */
@Injectable()
export class ApiKeyStore {
  constructor(
    private readonly database: Database,
    private readonly auditLog: AuditLogStore,
  ) {}

  create({ merchantId, name, rights, expiresAtMs, hash, ending, createdBy }: NewKey): Promise<ApiKeyView | KeyFault> {
    const expiresAt = expiresAtMs === null ? null : new Date(expiresAtMs);
    return this.database.transaction(async (tx) => {
      // One new key of a merchant at a time, so that the count and the names stay true until the commit.
      await tx.query("SELECT pg_advisory_xact_lock(hashtextextended('API keys of ' || $1, 0))", [merchantId]);
      const [found] = await tx.query<{ fault: KeyFault | null }>(faultSql, [merchantId, name, expiresAt, apiKeysMax]);
      if (found?.fault) return found.fault;
      const id = `key-${randomBytes(8).toString('hex')}`;
      const [row] = await tx.query<KeyRow>(
        `INSERT INTO api_key (id, merchant_id, name, rights, hash, ending, created_by, expires_at)
         VALUES ($1, $2, $3, $4::text[], $5, $6, $7, $8) RETURNING ${columns}`,
        [id, merchantId, name, texts(rights), hash, ending, createdBy, expiresAt],
      );
      const key = viewOf(row!);
      // The name is a free text, so it stays out of the log, whose entries can never be changed.
      const after = { merchantId, rights, expiresAt: key.expiresAt };
      await this.auditLog.add(tx, { accountId: createdBy, action: 'create-key', subject: id, after });
      return key;
    });
  }

  /** Newest first. @param before the `nextCursor` of the previous page, or null */
  async page(merchantId: string, before: string | null, limit: number): Promise<Page<ApiKeyView>> {
    const rows = await this.database.query<KeyRow>(
      `SELECT ${columns} FROM api_key WHERE merchant_id = $1 AND ($2::bigint IS NULL OR number < $2) ORDER BY number DESC LIMIT $3`,
      [merchantId, before, limit + 1],
    );
    const shown = rows.slice(0, limit);
    return { items: shown.map(viewOf), nextCursor: rows.length > limit ? String(shown.at(-1)?.number) : null };
  }

  /** @returns null if the merchant has no such key */
  revoke(merchantId: string, id: string, accountId: string): Promise<ApiKeyView | null> {
    return this.database.transaction(async (tx) => {
      const [found] = await tx.query<KeyRow>(
        `SELECT ${columns} FROM api_key WHERE id = $1 AND merchant_id = $2 FOR UPDATE`,
        [id, merchantId],
      );
      if (!found || found.revokedAt) return found ? viewOf(found) : null;
      const [revoked] = await tx.query<KeyRow>(
        `WITH changed AS (UPDATE api_key SET revoked_at = now() WHERE id = $1 RETURNING *) SELECT ${columns} FROM changed`,
        [id],
      );
      await this.auditLog.add(tx, { accountId, action: 'revoke-key', subject: id });
      return viewOf(revoked!);
    });
  }

  /** The active keys among these hashes. Notes that they were used. */
  use(hashes: readonly string[]): Promise<ActiveKey[]> {
    return this.database.query<ActiveKey>(useSql, [texts(hashes)]);
  }

  /** The name of each key among these ids. */
  async namesOf(ids: readonly string[]): Promise<Map<string, string>> {
    const rows = await this.database.query<{ id: string; name: string }>(
      'SELECT id, name FROM api_key WHERE id = ANY($1::text[])',
      [texts(ids)],
    );
    return new Map(rows.map(({ id, name }) => [id, name]));
  }
}

const state = `CASE WHEN revoked_at IS NOT NULL THEN 'revoked' WHEN expires_at <= now() THEN 'expired' ELSE 'active' END`;

const columns = `id, number, merchant_id AS "merchantId", name, rights, ending, ${state} AS state, created_by AS "createdBy",
  created_at AS "createdAt", expires_at AS "expiresAt", last_used_at AS "lastUsedAt", revoked_at AS "revokedAt"`;

const faultSql = `
SELECT CASE WHEN $3::timestamptz <= now() THEN 'expired' WHEN bool_or(name = $2) THEN 'name-taken' WHEN count(*) >= $4 THEN 'too-many' END AS fault
FROM api_key WHERE merchant_id = $1 AND ${state} = 'active'`;

// A key's row is written at most once a minute. Locked rows are skipped, so that a check never waits for another one.
const useSql = `
WITH active AS (SELECT * FROM api_key WHERE hash = ANY($1::text[]) AND ${state} = 'active'),
  noted AS (
    UPDATE api_key SET last_used_at = now() WHERE id IN (
      SELECT id FROM api_key WHERE id IN (SELECT id FROM active) AND (last_used_at IS NULL OR last_used_at < now() - interval '1 minute')
      FOR UPDATE SKIP LOCKED))
SELECT hash, id, merchant_id AS "merchantId", rights, created_by AS "createdBy",
  (extract(epoch FROM expires_at - now()) * 1000)::float8 AS "expiresInMs"
FROM active`;

interface KeyRow extends Omit<ApiKeyView, `${string}At`> {
  number: number;
  createdAt: Date;
  expiresAt: Date | null;
  lastUsedAt: Date | null;
  revokedAt: Date | null;
}

const viewOf = ({ number: _number, createdAt, expiresAt, lastUsedAt, revokedAt, ...key }: KeyRow): ApiKeyView => ({
  ...key,
  createdAt: createdAt.toISOString(),
  expiresAt: expiresAt?.toISOString() ?? null,
  lastUsedAt: lastUsedAt?.toISOString() ?? null,
  revokedAt: revokedAt?.toISOString() ?? null,
});
