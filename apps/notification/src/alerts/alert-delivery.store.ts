import type { AlertDelivery } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

@Injectable()
export class AlertDeliveryStore {
  constructor(private readonly database: Database) {}

  /** Whether an alert would reach the team now, and if not, why. */
  async read(): Promise<AlertDelivery> {
    const [row] = await this.database.query<{ delivery: AlertDelivery }>(deliverySql);
    return row!.delivery;
  }
}

const deliverySql = `
SELECT CASE
  WHEN count(*) = 0 THEN 'no-channel'
  WHEN bool_and(last_error IS NOT NULL) THEN 'channels-fail'
  WHEN NOT EXISTS (SELECT FROM watchdog WHERE told_at IS NULL) THEN 'no-watchdog'
  ELSE 'works' END AS delivery
FROM channel WHERE 'alerts' = ANY (hears)`;
