import { hash, randomBytes } from 'node:crypto';
import { erasedText } from '@floodgate/contracts';
import { texts, type Database, type Transaction } from '@floodgate/platform';
import type { AuditEntry } from './audit-entry.js';

/*
 * What staff write may name a person, but an entry of the audit log never changes. So an entry has a token in place of each free text: the
 * salted hash of the text. The chain of hashes covers the token, and the token covers the text. An erasure deletes the text with its salt,
 * so that it cannot be guessed from the token.
 */

/** The members of `before` and `after` that are free texts. */
export const textMembers = ['reason', 'reference'] as const;
/** Valid in JavaScript and in Postgres. */
export const tokenPattern = '^text-[0-9a-f]{32}$';
const tokenForm = new RegExp(tokenPattern);

interface StoredText {
  token: string;
  salt: string;
  text: string;
}

/** Stores the free texts of an entry, and returns the entry with their tokens. The caller must hold the lock of the audit log. */
export async function storeTexts<T extends AuditEntry & { sourceId?: string }>(tx: Transaction, entry: T): Promise<T> {
  // The reason of a refusal is its code.
  if (entry.action === 'refused') return entry;
  const stored: StoredText[] = [];
  const withTokens = mapTexts(entry, (given) => {
    const salt = randomBytes(16).toString('hex');
    const text = given.toWellFormed().replaceAll('\u0000', '\uFFFD');
    const token = tokenOf(salt, text);
    stored.push({ token, salt, text });
    return token;
  });
  if (stored.length === 0) return entry;
  await tx.query(
    `INSERT INTO audit_text (token, subject, salt, text) SELECT token, $2, salt, text
     FROM json_to_recordset($1) AS n (token text, salt text, text text)
     WHERE NOT EXISTS (SELECT FROM erased_subject WHERE subject = $2) AND NOT EXISTS (SELECT FROM audit_log WHERE source_id = $3)`,
    // The id of a refund is that of its payment, with a number.
    [JSON.stringify(stored), entry.subject.replace(/~\d+$/, ''), entry.sourceId ?? null],
  );
  return withTokens;
}

/** Puts the texts in place of their tokens. `intact` becomes false if a text is not the one that the entry was written with. */
export async function withTexts<T extends Pick<AuditEntry, 'reason'> & Partial<AuditEntry> & { intact?: boolean }>(
  from: Database | Transaction,
  entries: readonly T[],
): Promise<T[]> {
  const tokens = JSON.stringify(entries).match(/text-[0-9a-f]{32}/g) ?? [];
  if (tokens.length === 0) return [...entries];
  const rows = await from.query<StoredText>('SELECT token, salt, text FROM audit_text WHERE token = ANY ($1::text[])', [
    texts(tokens),
  ]);
  const stored = new Map(rows.map((row) => [row.token, row]));
  return entries.map((entry) => {
    let isChanged = false;
    const shown = mapTexts(entry, (token) => {
      // Earlier releases have written the text itself.
      if (!tokenForm.test(token)) return token;
      const row = stored.get(token);
      isChanged ||= row !== undefined && tokenOf(row.salt, row.text) !== token;
      return row?.text ?? erasedText;
    });
    return isChanged ? { ...shown, intact: false } : shown;
  });
}

const tokenOf = (salt: string, text: string): string =>
  `text-${hash('sha256', JSON.stringify([salt, text])).slice(0, 32)}`;

function mapTexts<T extends Pick<AuditEntry, 'reason'> & Partial<AuditEntry>>(
  entry: T,
  change: (text: string) => string,
): T {
  const changed = { ...entry, reason: entry.reason && change(entry.reason) };
  for (const side of ['before', 'after'] as const)
    for (const member of textMembers) {
      const text = entry[side]?.[member];
      if (typeof text === 'string') Object.assign(changed, { [side]: { ...changed[side], [member]: change(text) } });
    }
  return changed;
}
