import { because, may, refuse, type Actor, type Refusal } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

type OfMerchant = { merchantId: string };

/**
 * Limits how many orders each person of the support may refund or cancel a day (UTC). Operators have no limit, nor have
 * merchants in their own sales.
 */
@Injectable()
export class SupportLimit {
  constructor(private readonly database: Database) {}

  /** Counts one change. Null: it is allowed. Call {@link giveBack} if nothing was changed after all. */
  async take(
    actor: Actor,
    sale: OfMerchant,
    dayMax: number | undefined,
    from: Database | Transaction = this.database,
  ): Promise<Refusal | null> {
    if (may(actor, 'refund-freely', sale)) return null;
    // One row for each account, so two requests at the same time cannot both be the last one.
    const rows = await from.query(
      `INSERT INTO support_day AS s (account_id, day, changes) SELECT $1, (clock_timestamp() AT TIME ZONE 'UTC')::date, 1 WHERE $2 > 0
       ON CONFLICT (account_id) DO UPDATE SET day = excluded.day, changes = CASE WHEN s.day = excluded.day THEN s.changes + 1 ELSE 1 END
       WHERE s.day <> excluded.day OR s.changes < $2 RETURNING changes`,
      [actor.accountId, dayMax ?? 0],
    );
    return rows.length > 0
      ? null
      : refuse('RATE_LIMITED', because('support-limit-reached', { max: dayMax ?? 0 }), {
          scope: 'account',
          retryAfterMs: 86_400_000 - (Date.now() % 86_400_000),
        });
  }

  async giveBack(actor: Actor, sale: OfMerchant, from: Database | Transaction = this.database): Promise<void> {
    if (may(actor, 'refund-freely', sale)) return;
    await from.query('UPDATE support_day SET changes = changes - 1 WHERE account_id = $1 AND changes > 0', [
      actor.accountId,
    ]);
  }
}
