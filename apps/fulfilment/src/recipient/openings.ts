import { setTimeout as pause } from 'node:timers/promises';
import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** The rush begins with the opening, and the payments follow within minutes. */
const nearSql = `opens_at BETWEEN clock_timestamp() - interval '5 minutes' AND clock_timestamp() + interval '1 minute'`;
/** While a sale opens, an export rests this many times as long as it has worked. */
const restShare = 30;
/** Shorter than an export belongs to one instance. */
const restMaxMs = 10_000;

/** Knows when sales open, and leaves the order service to their buyers then. */
@Injectable()
export class Openings {
  constructor(private readonly database: Database) {}

  async isNear(): Promise<boolean> {
    const rows = await this.database.query({
      name: 'opening-near',
      text: `SELECT FROM sale_recipient WHERE ${nearSql} LIMIT 1`,
      values: [],
    });
    return rows.length > 0;
  }

  /** Does a piece of work that loads the order service. While a sale opens, a rest follows. */
  async workGently<T>(work: () => Promise<T>, stopping: AbortSignal): Promise<T> {
    const startedMs = performance.now();
    const result = await work();
    if (await this.isNear()) {
      const restMs = Math.min(restMaxMs, restShare * (performance.now() - startedMs));
      await pause(restMs, undefined, { signal: stopping }).catch(() => undefined);
    }
    return result;
  }
}
