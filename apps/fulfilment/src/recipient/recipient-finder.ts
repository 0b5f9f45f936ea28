import { Database, type SealedText } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { foundMax, inScopeSql, scopeValues, type SearchScope } from '../common/search-scope.js';
import { hasPhone } from './phone-numbers.js';
import { RecipientCipher } from './recipient-cipher.js';

type Found = SealedText & { rid: string };

/** Finds orders by their recipients, whose texts are stored encrypted. */
@Injectable()
export class RecipientFinder {
  constructor(
    private readonly database: Database,
    private readonly cipher: RecipientCipher,
  ) {}

  /** Orders whose recipient has this mail address, phone number or name, by whole words. Null: there are more than `foundMax`. */
  async find(text: string, scope: SearchScope): Promise<string[] | null> {
    const named = await this.withHashes(this.cipher.hashesOf(text), scope);
    const sameEnd = await this.withHashes(this.cipher.phoneHashesOf(text), scope);
    if (named.length > foundMax || sameEnd.length > foundMax) return null;
    const called = sameEnd.filter((row) => hasPhone(this.cipher.open(row.rid, row), text));
    return [...named, ...called].map(({ rid }) => rid);
  }

  private async withHashes(arrays: readonly string[], scope: SearchScope): Promise<Found[]> {
    if (arrays.length === 0) return [];
    return this.database.query<Found>(
      `SELECT r.rid, r.key_id AS "keyId", r.sealed FROM recipient r
       WHERE (${arrays.map((_, at) => `r.hashes @> $${at + 3}::bigint[]`).join(' OR ')}) AND ${inScopeSql('r.rid')} LIMIT ${foundMax + 1}`,
      [...scopeValues(scope), ...arrays],
    );
  }
}
