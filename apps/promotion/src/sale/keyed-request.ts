import { createHash } from 'node:crypto';
import type { Repository } from 'typeorm';
import { accept, because, refuse, type Outcome } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';

/** A request that has an idempotency key. Both texts are hashes; the key also covers the account and the route. */
export interface KeyedRequest {
  requestKey: string;
  requestBody: string;
}

/** @param scope account and route, for which the key is valid */
export const keyedRequest = (key: string | undefined, scope: readonly string[], body: unknown): KeyedRequest | null =>
  key === undefined ? null : { requestKey: hashOf([...scope, key]), requestBody: hashOf(body) };

/**
 * The id of the row that an earlier request with this key has made; null if there is none. Refuses with `IDEMPOTENCY_KEY_REUSED` if the
 * earlier request was another one.
 */
export async function madeEarlier(
  tx: Transaction,
  rows: Repository<{ id: string; requestKey?: string | null; requestBody?: string | null }>,
  { requestKey, requestBody }: KeyedRequest,
): Promise<Outcome<string> | null> {
  // The same request may be running at this moment.
  await tx.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [requestKey]);
  const row = await tx.with(rows).findOne({ select: { id: true, requestBody: true }, where: { requestKey } });
  if (!row) return null;
  return row.requestBody === requestBody
    ? accept(row.id)
    : refuse('IDEMPOTENCY_KEY_REUSED', because('key-made-other', { kind: rows.metadata.tableName }));
}

const hashOf = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('base64url');
