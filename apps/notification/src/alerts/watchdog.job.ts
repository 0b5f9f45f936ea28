import { counter, createLogger, Database, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { AlertDeliveryStore } from './alert-delivery.store.js';
import { Runbooks } from './runbooks.js';
import { Settings } from '../settings.js';
import { TeamMessageStore, type TeamUpdate } from '../team/team-message.store.js';

const watchdogAlerts = counter(
  'floodgate_watchdog_alerts_total',
  'Watchdog alerts that arrived and were stored, by whether another alert would have reached a channel.',
  'delivery',
);
// Start at 0: increase() misses a first sample of 1.
watchdogAlerts.inc({ delivery: 'works' }, 0);

/** Tells the team if the watchdog alert is missing: then Prometheus, Alertmanager or the connection from there has failed. */
@Injectable()
export class WatchdogJob {
  private readonly log = createLogger('alerts');

  constructor(
    private readonly database: Database,
    private readonly messages: TeamMessageStore,
    private readonly runbooks: Runbooks,
    private readonly settings: Settings,
    private readonly alertDelivery: AlertDeliveryStore,
  ) {}

  /** Records that a watchdog alert has arrived. If the team was told that these alerts are missing, it is told that they arrive again. */
  async noteAlert(): Promise<void> {
    await this.database.transaction(async (tx) => {
      const [before] = await tx.query<{ seenAt: Date; toldAt: Date | null }>(
        'SELECT seen_at AS "seenAt", told_at AS "toldAt" FROM watchdog FOR UPDATE',
      );
      await tx.query(
        'INSERT INTO watchdog DEFAULT VALUES ON CONFLICT (id) DO UPDATE SET seen_at = clock_timestamp(), told_at = NULL',
      );
      if (before?.toldAt) await this.messages.add(tx, 'alerts', [backUpdate(before.seenAt)]);
    });
    watchdogAlerts.inc({ delivery: await this.alertDelivery.read() });
  }

  /** Tells the team once. Before the first watchdog alert it tells nothing, because no Alertmanager may be set up. */
  @Job({ name: 'alerts-watchdog', everyMs: 5_000 })
  async run(): Promise<void> {
    const isAway = await this.database.transaction(async (tx) => {
      const [away] = await tx.query<{ seenAt: Date }>(
        `UPDATE watchdog SET told_at = clock_timestamp()
         WHERE told_at IS NULL AND seen_at < clock_timestamp() - $1::int * interval '1 millisecond'
         RETURNING seen_at AS "seenAt"`,
        [this.settings.watchdogAwayMs],
      );
      if (away) await this.messages.add(tx, 'alerts', [awayUpdate(away.seenAt, this.runbooks)]);
      return away !== undefined;
    });
    if (isAway) this.log.error('the watchdog of the alerts is away');
  }
}

const awayUpdate = (seenAt: Date, runbooks: Runbooks): TeamUpdate => ({
  occasion: `watchdog:away:${seenAt.toISOString()}`,
  title: 'FIRING page: alerts are not being delivered',
  lines: [
    `The last watchdog alert arrived at ${seenAt.toISOString()}. Check Prometheus, Alertmanager and their connection to Floodgate. You won't receive other alerts until this is fixed.`,
    runbooks.lineFor('docs/runbooks/alerting.md#the-heartbeat-has-stopped'),
  ],
  link: null,
});
const backUpdate = (seenAt: Date): TeamUpdate => ({
  occasion: `watchdog:back:${seenAt.toISOString()}`,
  title: 'resolved: alerts are being delivered again',
  lines: [`The watchdog had been silent since ${seenAt.toISOString()}.`],
  link: null,
});
