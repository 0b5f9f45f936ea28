import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Settings } from '../../settings.js';
import { DeliveryError } from '../delivery-error.js';

export interface BulkUse {
  inHour: number;
  inDay: number;
}

/**
 * Limits the bulk mails of all instances in any hour and in any 24 hours, as providers count them. So the rest of a provider's quota
 * stays for logins and orders. Without a ceiling, nothing is counted.
 */
@Injectable()
export class BulkCeiling {
  constructor(
    private readonly database: Database,
    private readonly settings: Settings,
  ) {}

  /** How many bulk mails may leave now. */
  async room(): Promise<number> {
    if (!this.isSet) return Infinity;
    const [row] = await this.database.query<{ room: number }>(`SELECT (${roomSql})::int AS room`, this.limits);
    return Math.max(0, row!.room);
  }

  /** The bulk mails that have left, and will still count against the ceilings at that time. */
  async usedAt(atMs: number): Promise<BulkUse> {
    const [used] = await this.database.query<BulkUse>(usedSql('to_timestamp($1::bigint / 1000.0)'), [atMs]);
    return used!;
  }

  /** Counts a mail before `send`, so that two instances cannot both send the last one. @throws DeliveryError */
  async spend(send: () => Promise<void>): Promise<void> {
    if (!this.isSet) return send();
    const [counted] = await this.database.transaction(async (tx) => {
      await tx.query("SELECT pg_advisory_xact_lock(hashtextextended('bulk_mail_count', 0))");
      return tx.query<{ minute: Date }>(countSql, this.limits);
    });
    if (!counted) throw new DeliveryError('ceiling', 'the ceiling of bulk mails is reached');
    try {
      await send();
    } catch (error) {
      await this.database.query('UPDATE bulk_mail_count SET mails = mails - 1 WHERE minute = $1', [counted.minute]);
      throw error;
    }
  }

  private get limits(): (number | null)[] {
    return [this.settings.bulkCeiling.perHour, this.settings.bulkCeiling.perDay];
  }

  private get isSet(): boolean {
    return this.limits.some((limit) => limit !== null);
  }
}

/** A minute counts until its end has left the window. */
const isWithin = (window: string, at = 'statement_timestamp()'): string =>
  `minute > ${at} - interval '${window} 1 minute'`;

const usedSql = (at?: string): string => `
SELECT coalesce(sum(mails) FILTER (WHERE ${isWithin('1 hour', at)}), 0)::int AS "inHour", coalesce(sum(mails), 0)::int AS "inDay"
FROM bulk_mail_count WHERE ${isWithin('24 hours', at)}`;

/** `least` ignores a limit that is null. */
const roomSql = `SELECT least($1::int - "inHour", $2::int - "inDay") FROM (${usedSql()}) AS used`;

const countSql = `
WITH old AS (DELETE FROM bulk_mail_count WHERE NOT ${isWithin('24 hours')})
INSERT INTO bulk_mail_count AS known (minute, mails) SELECT date_trunc('minute', statement_timestamp()), 1 WHERE (${roomSql}) > 0
ON CONFLICT (minute) DO UPDATE SET mails = known.mails + 1 RETURNING minute`;
