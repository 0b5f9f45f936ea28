import { setTimeout as pause } from 'node:timers/promises';
import { createLogger, Database, errorText, Job, texts, type SealedText, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { hashForm, RecipientCipher } from '../recipient/recipient-cipher.js';

type Row = SealedText & { rid: string };

/** A run skips rows that are locked, so a later one has to take them. */
const everyMs = 300_000;
/** So many rows are locked at once, for some milliseconds. */
const rowsMax = 200;

/**
 * Makes the hashes of recipients again if an earlier release has made them. Those find ordinary phone numbers, but none with an extension
 * or with other digits. A migration cannot do this: it has no keys, and would take minutes.
 */
@Injectable()
export class RehashRecipientsJob {
  private readonly log = createLogger('rehash-recipients');

  constructor(
    private readonly database: Database,
    private readonly cipher: RecipientCipher,
  ) {}

  @Job({ name: 'rehash-recipients', everyMs, atStart: true })
  async run(stopping: AbortSignal): Promise<void> {
    for (let after = ''; !stopping.aborted;) {
      const startedMs = performance.now();
      const rows = await this.database.transaction((tx) => this.rehash(tx, after));
      if (rows.length < rowsMax) return;
      after = rows.at(-1)!.rid;
      // Leaves half of the time to buyers and staff.
      await pause(performance.now() - startedMs, undefined, { signal: stopping }).catch(() => undefined);
    }
  }

  /** The lock keeps a buyer's new recipient from getting the hashes of the previous one. */
  private async rehash(tx: Transaction, after: string): Promise<Row[]> {
    const rows = await tx.query<Row>(
      `SELECT rid, key_id AS "keyId", sealed FROM recipient
       WHERE sealed IS NOT NULL AND released_at IS NULL AND ${hashForm} <> ALL (hashes) AND rid > $1
       ORDER BY rid LIMIT ${rowsMax} FOR UPDATE SKIP LOCKED`,
      [after],
    );
    if (rows.length === 0) return rows;
    const hashes = this.hashesOf(rows);
    await tx.query(
      `UPDATE recipient r SET hashes = n.hashes::bigint[] FROM unnest($1::text[], $2::text[]) AS n (rid, hashes)
       WHERE r.rid = ANY ($1::text[]) AND r.rid = n.rid AND n.hashes IS NOT NULL`,
      [texts(rows.map(({ rid }) => rid)), texts(hashes)],
    );
    return rows;
  }

  /** Null for a row that cannot be decrypted, for example because its key is no longer configured. That must not stop the others. */
  private hashesOf(rows: readonly Row[]): (string | null)[] {
    const causes: string[] = [];
    const hashes = rows.map((row) => {
      try {
        return this.cipher.storedHashes(row.keyId, this.cipher.open(row.rid, row));
      } catch (error) {
        causes.push(errorText(error));
        return null;
      }
    });
    if (causes.length > 0)
      this.log.warn(
        { unreadable: causes.length, causes: [...new Set(causes)] },
        'recipients cannot be decrypted with RECIPIENT_KEYS',
      );
    return hashes;
  }
}
