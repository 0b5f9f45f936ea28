import { randomUUID } from 'node:crypto';
import { Database, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { PaymentProviders } from './payment-providers.js';

/** An instance that did not register for this long has ended. */
const silentMaxSeconds = 10;

/** Divides the limits of each provider among the running instances of this service. */
@Injectable()
export class ShareLimitsJob {
  private readonly id = randomUUID();

  constructor(
    private readonly database: Database,
    private readonly providers: PaymentProviders,
  ) {}

  @Job({ name: 'share-limits', everyMs: 2_000, atStart: true })
  async run(): Promise<void> {
    const [row] = await this.database.query<{ others: number }>({
      name: 'provider-caller-register',
      text: `WITH me AS (INSERT INTO provider_caller VALUES ($1, clock_timestamp()) ON CONFLICT (instance_id)
          DO UPDATE SET seen_at = excluded.seen_at),
          gone AS (DELETE FROM provider_caller WHERE instance_id <> $1 AND seen_at < statement_timestamp() - make_interval(secs => $2))
        SELECT count(*)::int AS others FROM provider_caller
        WHERE instance_id <> $1 AND seen_at >= statement_timestamp() - make_interval(secs => $2)`,
      values: [this.id, silentMaxSeconds],
    });
    for (const provider of this.providers.all) provider.divide(1 + (row?.others ?? 0));
  }
}
