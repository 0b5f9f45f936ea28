import { hasRight, merchantOf, publishingRight, type Actor, type View } from '@floodgate/contracts';
import { Database, isoTime } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { AuditLogStore } from '../audit-log/audit-log.store.js';
import type { CheckedActor } from './second-person.js';

type SelfPublisher = View.Schema<'SelfPublisher'>;
type Row = Omit<SelfPublisher, 'allowedAt'> & { allowedAt: Date };

const columns = 'merchant_id AS "merchantId", actor, allowed_at AS "allowedAt"';

/** Stores which merchants may publish without a second person. A change and its audit log entry are written in one transaction. */
@Injectable()
export class SelfPublisherStore {
  constructor(
    private readonly database: Database,
    private readonly auditLog: AuditLogStore,
  ) {}

  /**
   * Adds whether the actor needs a second person. Nothing is cached, so a permission that was taken back ends with the next request.
   * A key without the right to publish always needs one: it was made to prepare sales, and must not gain the power to set prices.
   */
  async check(actor: Actor): Promise<CheckedActor> {
    const onlyPrepares = actor.key && !actor.key.rights.includes(publishingRight);
    if (onlyPrepares || !hasRight(actor, 'sell')) return actor;
    const rows = await this.database.query('SELECT 1 FROM self_publisher WHERE merchant_id = $1', [merchantOf(actor)]);
    return { ...actor, publishesAlone: rows.length > 0 };
  }

  /** @param after the id of the last merchant on the previous page; empty for the first page */
  async page(after: string, limit: number): Promise<SelfPublisher[]> {
    const sql = `SELECT ${columns} FROM self_publisher WHERE merchant_id > $1 ORDER BY merchant_id LIMIT $2`;
    return (await this.database.query<Row>(sql, [after, limit])).map(viewOf);
  }

  /** A repetition keeps the first operator and time, and adds no entry. */
  allow(accountId: string, merchantId: string): Promise<SelfPublisher> {
    return this.database.transaction(async (tx) => {
      const [row] = await tx.query<Row & { isNew: boolean }>(allowSql, [merchantId, accountId]);
      if (row!.isNew) await this.auditLog.add(tx, { accountId, action: 'allow-self-publishing', subject: merchantId });
      return viewOf(row!);
    });
  }

  /** @returns false if the merchant does not have the permission */
  forbid(accountId: string, merchantId: string): Promise<boolean> {
    return this.database.transaction(async (tx) => {
      const rows = await tx.query('DELETE FROM self_publisher WHERE merchant_id = $1 RETURNING 1', [merchantId]);
      if (rows.length === 0) return false;
      await this.auditLog.add(tx, { accountId, action: 'forbid-self-publishing', subject: merchantId });
      return true;
    });
  }
}

/** The update changes nothing, but returns the row that exists. Only an inserted row has no `xmax`. */
const allowSql = `
INSERT INTO self_publisher (merchant_id, actor) VALUES ($1, $2)
ON CONFLICT (merchant_id) DO UPDATE SET actor = self_publisher.actor RETURNING ${columns}, xmax = 0 AS "isNew"`;

const viewOf = ({ merchantId, actor, allowedAt }: Row): SelfPublisher => ({
  merchantId,
  actor,
  allowedAt: isoTime(allowedAt.getTime()),
});
