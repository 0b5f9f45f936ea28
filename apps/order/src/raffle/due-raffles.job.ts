import { Database, Job, Jobs } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** Wakes `RaffleJob` while a raffle has work, so that a platform without raffles runs only this small query. */
@Injectable()
export class DueRafflesJob {
  constructor(
    private readonly database: Database,
    private readonly jobs: Jobs,
  ) {}

  @Job({ name: 'due-raffles', everyMs: 1_000, watches: ['lane_item', 'sale'] })
  async run(): Promise<boolean> {
    const isDue = (await this.database.query({ name: 'due-raffles', text: dueRaffleSql })).length > 0;
    if (isDue) this.jobs.wake('raffles');
    return isDue;
  }
}

/** An unfinished raffle that takes no more entries, or will stop within ten seconds: the job must not be idle then. */
const dueRaffleSql = `
SELECT FROM raffle r JOIN sale s USING (sale_id) WHERE (r.telling = 'drawn' OR r.told_until IS NOT NULL)
  AND (s.state IN ('ENDED', 'WITHDRAWN')
    OR least(s.entries_close_at_ms, s.closes_at_ms) <= extract(epoch FROM clock_timestamp()) * 1000 + 10000)
LIMIT 1`;
