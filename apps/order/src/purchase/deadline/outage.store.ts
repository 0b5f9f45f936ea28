import { Database, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** Shorter interruptions move no deadline. They are normal on a busy machine, and pages retry through them. */
export const outageMinMs = 5_000;

/** `platform`: no gateway gets through to Postgres. `switch`: `payments.enabled` is off. `email`: winners' emails are held up. */
type HeartbeatCause = 'platform' | 'switch' | 'email';
export type ProviderCause = `provider ${string}`;

export interface Outage {
  cause: HeartbeatCause | ProviderCause;
  beganAt: Date;
  /** Its end, or the present while it lasts. */
  until: Date;
  isOver: boolean;
}

/**
 * The outages that unpaid orders have yet to be credited with, by the database's clock. A component that has never sent a heartbeat
 * isn't installed, so it can't be down.
 */
@Injectable()
export class OutageStore {
  constructor(private readonly database: Database) {}

  /** Oldest first, including those that are still too short to count. Empty unless an order is unpaid. */
  async read(): Promise<{ now: Date; outages: Outage[] }> {
    const rows = await this.database.query<{ now: Date } & (Outage | { cause: null })>({
      name: 'outages',
      text: `SELECT now, cause, began_at AS "beganAt", coalesce(ended_at, now) AS until, ended_at IS NOT NULL AS "isOver"
        FROM date_trunc('milliseconds', statement_timestamp()) AS now
        LEFT JOIN (SELECT cause, began_at, ended_at FROM outage WHERE ${allSql}
          UNION ALL SELECT cause, beat_at, NULL FROM heartbeat WHERE ${allSql}) AS known ON ${anyUnpaidSql}
        ORDER BY began_at`,
    });
    return { now: rows[0]!.now, outages: rows.filter((row) => row.cause !== null) };
  }

  /** `recovering` continues whatever was the case: it neither starts an outage nor ends one. */
  async beat(states: Partial<Record<HeartbeatCause, 'up' | 'recovering' | 'down'>>): Promise<void> {
    await this.database.query({
      name: 'heartbeat',
      text: beatSql,
      values: [texts(Object.keys(states)), texts(Object.values(states))],
    });
  }

  async expectNoHeartbeat(cause: HeartbeatCause): Promise<void> {
    await this.database.query('DELETE FROM heartbeat WHERE cause = $1', [cause]);
  }

  async begin(cause: ProviderCause, agoMs: number): Promise<void> {
    await this.database.query(
      `INSERT INTO outage (cause, began_at) VALUES ($1, clock_ms() - $2 * interval '1 millisecond') ON CONFLICT DO NOTHING`,
      [cause, Math.round(agoMs)],
    );
  }

  async end(cause: ProviderCause): Promise<void> {
    await this.database.query('UPDATE outage SET ended_at = clock_ms() WHERE cause = $1 AND ended_at IS NULL', [cause]);
  }

  /** The providers that are down, and for how many milliseconds. */
  async ofProviders(): Promise<Map<ProviderCause, number>> {
    const rows = await this.database.query<{ cause: ProviderCause; ms: number }>({
      name: 'provider-outages',
      text: 'SELECT cause, extract(epoch FROM clock_ms() - began_at)::float8 * 1000 AS ms FROM outage WHERE ended_at IS NULL',
    });
    return new Map(rows.map(({ cause, ms }) => [cause, ms]));
  }

  async forget({ cause, beganAt }: Outage): Promise<void> {
    await this.database.query('DELETE FROM outage WHERE cause = $1 AND began_at = $2', [cause, beganAt]);
  }
}

/** Lets Postgres use a table's key. Sequential scans look so expensive to it that it would start parallel workers for these few rows. */
const allSql = `cause > ''`;

/** `min` makes Postgres use the index of unpaid orders. */
const anyUnpaidSql = `(SELECT min(pay_by) FROM orders WHERE state = 'PENDING') IS NOT NULL`;

const beatSql = `
WITH heard AS MATERIALIZED (
  SELECT n.*, h.beat_at, now, now - h.beat_at >= interval '${outageMinMs} milliseconds' AS was_down
  FROM clock_ms() AS now CROSS JOIN unnest($1::text[], $2::text[]) AS n (cause, state)
  LEFT JOIN LATERAL (SELECT beat_at FROM heartbeat WHERE cause = n.cause FOR UPDATE) AS h ON true),
noted AS (
  INSERT INTO heartbeat AS h (cause, beat_at)
  SELECT cause, now FROM heard WHERE beat_at IS NULL OR state = 'up' OR (state = 'recovering' AND NOT was_down)
  ON CONFLICT (cause) DO UPDATE SET beat_at = greatest(h.beat_at, excluded.beat_at))
INSERT INTO outage (cause, began_at, ended_at)
SELECT cause, beat_at, now FROM heard WHERE state = 'up' AND was_down AND ${anyUnpaidSql} ON CONFLICT DO NOTHING`;
