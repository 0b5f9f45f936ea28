import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** Where an unknown rate starts after the first throttling reply. Too high is better than too low, because the rate falls faster than it rises. */
const firstGuessPerSecond = 50;
const perSecondMin = 0.1;
const slowDownFactor = 0.85;
/**
 * How much an email that has to wait raises the rate. The step grows with the time since the last throttling reply, so the rate stays
 * close to a steady limit, but recovers from a temporary one within a minute.
 */
const speedUpSql = 'least(0.2, 0.005 * extract(epoch FROM statement_timestamp() - known.slowed_at)::float8)';

/** An account at a mail server. */
export interface RatedServer {
  id: string;
  /** The configured limit, or null. */
  perSecondMax: number | null;
}

/** The sending rate of each mail server, shared by all instances. A server has no row until it has a known limit. */
@Injectable()
export class SendRateStore {
  constructor(private readonly database: Database) {}

  /** Reserves the next time slot. @returns the milliseconds until that slot, or null if the server has no known limit */
  async reserve({ id, perSecondMax }: RatedServer): Promise<number | null> {
    const [slot] = await this.database.query<{ waitMs: number }>({
      name: 'mail-rate-reserve',
      text: reserveSql,
      values: [id, perSecondMax],
    });
    return slot ? Math.max(0, slot.waitMs) : null;
  }

  /**
   * Lowers the rate after a throttling reply. Emails that were in flight together lower it only once.
   * @param startedAgoMs how long ago the throttled attempt began
   */
  async slowDown({ id, perSecondMax }: RatedServer, startedAgoMs: number): Promise<void> {
    await this.database.query(slowDownSql, [id, perSecondMax ?? firstGuessPerSecond, startedAgoMs]);
  }

  /** The current rate in emails per second, or null if the server has no known limit. */
  async perSecond({ id, perSecondMax }: RatedServer): Promise<number | null> {
    const [row] = await this.database.query<{ perSecond: number }>({
      name: 'mail-rate',
      text: 'SELECT per_second AS "perSecond" FROM mail_rate WHERE server = $1',
      values: [id],
    });
    return row?.perSecond ?? perSecondMax;
  }
}

const nextSlotSql = "known.slot_at + interval '1 second' / known.per_second";

/** A sender that is late by up to 100 ms can catch up. `least` ignores a limit that is null. */
const reserveSql = `
INSERT INTO mail_rate AS known (server, per_second)
SELECT $1, coalesce($2::float8, ${firstGuessPerSecond}) WHERE $2::float8 IS NOT NULL OR EXISTS (SELECT FROM mail_rate WHERE server = $1)
ON CONFLICT (server) DO UPDATE SET
  slot_at = greatest(${nextSlotSql}, statement_timestamp() - interval '100 milliseconds'),
  per_second = least($2::float8, known.per_second + CASE WHEN ${nextSlotSql} > statement_timestamp() THEN ${speedUpSql} ELSE 0 END)
RETURNING extract(epoch FROM slot_at - clock_timestamp())::float8 * 1000 AS "waitMs"`;

const slowDownSql = `
INSERT INTO mail_rate AS known (server, per_second) VALUES ($1, $2)
ON CONFLICT (server) DO UPDATE SET per_second = greatest(${perSecondMin}, known.per_second * ${slowDownFactor}), slowed_at = statement_timestamp()
WHERE known.slowed_at <= statement_timestamp() - $3::float8 * interval '1 millisecond'`;
