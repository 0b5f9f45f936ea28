import {
  accept,
  audienceHashes,
  personSql,
  type Answer,
  type Ask,
  type PersonalPlace,
  type PersonalRecords,
  type PlaceOf,
} from '@floodgate/contracts';
import { Answers, Database, numbers, texts, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AuditLogStore } from './audit-log.store.js';
import { PseudonymStore } from './pseudonym.store.js';

/** Finds an account in the audiences of all sales. They contain only hashes, and each sale makes them with its own secret. */
const inAudience = '(t.sale_id, t.hash) IN (SELECT * FROM unnest($2::text[], $3::bigint[]))';

/** For each table with personal data: which rows are about the account `$1`, and how an erasure removes the account from them. */
const places: Record<Exclude<PlaceOf<'promotion'>, 'promotion.pseudonym'>, { where: string; erase: string }> = {
  'promotion.block_list': {
    where: `${personSql('t.account_id')} = ${personSql('$1')}`,
    erase: 'DELETE FROM block_list t',
  },
  'promotion.abuse': { where: 't.account_id = $1', erase: 'DELETE FROM abuse t' },
  'promotion.sale': {
    where: `t.audience->'accounts' ? $1`,
    erase: `UPDATE sale t SET audience = jsonb_set(t.audience, '{accounts}', (t.audience->'accounts') - $1)`,
  },
  'promotion.audience_member': { where: inAudience, erase: 'DELETE FROM audience_member t' },
  'promotion.audience_guest': { where: inAudience, erase: 'DELETE FROM audience_guest t' },
};
type Place = keyof typeof places;

interface Kept {
  place: PersonalPlace;
  reason: string;
}

/** Exports or erases the data that promotion stores about an account. The audit log records each export and erasure. */
@Controller()
export class AccountDataController {
  constructor(
    private readonly database: Database,
    private readonly auditLog: AuditLogStore,
    private readonly pseudonyms: PseudonymStore,
  ) {}

  @Answers('find-account')
  find({ actor, accountId }: Ask<'find-account'>): Promise<Answer<'find-account'>> {
    return this.database.transaction(async (tx) => {
      const found: PersonalRecords = {};
      for (const [place, { where }] of Object.entries(places) as [Place, { where: string }][]) {
        // The export contains only the id of a sale, because the sale's audience also names other people.
        const row = place === 'promotion.sale' ? `jsonb_build_object('id', t.id)` : 'to_jsonb(t)';
        const rows = await tx.query<{ row: Record<string, unknown> }>(
          `SELECT ${row} AS row FROM ${place.split('.')[1]} t WHERE ${where} AND ${allTyped}`,
          await this.valuesOf(tx, accountId),
        );
        found[place] = rows.map(({ row: one }) => one);
      }
      await this.auditLog.add(tx, { accountId: actor.accountId, action: 'export-person', subject: accountId });
      return accept(found);
    });
  }

  /**
   * An active block stays, because an erasure must not lift it. The accounts of staff stay in the audit log, because it must show who
   * changed what.
   */
  @Answers('erase-account')
  erase({ actor, accountId }: Ask<'erase-account'>): Promise<Answer<'erase-account'>> {
    return this.database.transaction(async (tx) => {
      const kept: Kept[] = [];
      const values = await this.valuesOf(tx, accountId);
      const blocked = await tx.query(
        `SELECT FROM block_list WHERE ${personSql('account_id')} = ${personSql('$1::text')} AND blocked AND (until IS NULL OR until > clock_timestamp())`,
        [accountId],
      );
      if (blocked.length > 0) kept.push({ place: 'promotion.block_list', reason: 'the account is blocked' });
      for (const [place, { where, erase }] of Object.entries(places) as [Place, { where: string; erase: string }][])
        if (!kept.some((one) => one.place === place)) await tx.query(`${erase} WHERE ${where} AND ${allTyped}`, values);
      await this.auditLog.add(tx, { accountId: actor.accountId, action: 'erase-person', subject: accountId });
      const acted = await tx.query(
        `SELECT FROM audit_log WHERE action <> 'refused' AND account_id = (SELECT pseudonym FROM pseudonym WHERE account_id = $1) LIMIT 1`,
        [accountId],
      );
      if (acted.length > 0) kept.push({ place: 'promotion.pseudonym', reason: 'the account has acted as staff' });
      if (kept.length === 0) await this.pseudonyms.forget(tx, accountId);
      return accept({ kept });
    });
  }

  private async valuesOf(tx: Transaction, accountId: string): Promise<[string, string, string]> {
    const sales = await tx.query<{ id: string; secret: string }>(
      'SELECT id, rid_secret AS secret FROM sale WHERE audience IS NOT NULL',
    );
    const hashes = sales.flatMap(({ id, secret }) => audienceHashes(secret, accountId).map((hash) => ({ id, hash })));
    return [accountId, texts(hashes.map(({ id }) => id)), numbers(hashes.map(({ hash }) => hash))];
  }
}

/**
 * Every statement gets the same three values. This condition is always true: it tells Postgres the types of values that the statement does
 * not use.
 */
const allTyped = `$1::text <> '' AND $2::text[] IS NOT NULL AND $3::bigint[] IS NOT NULL`;
