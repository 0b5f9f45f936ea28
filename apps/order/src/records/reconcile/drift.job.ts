import { createLogger, gaugeFrom, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { StockGaugeStore } from '../../stock/gauges/stock-gauge.store.js';
import { StockGauges } from '../../stock/gauges/stock-gauges.js';
import { AuditSale } from './audit-sale.js';
import { driftKinds, type Drift } from './compare.js';

const everyMs = 30_000;
/** Reading every order of a sale also loads Redis and Postgres, so the job rests thirty times as long as it worked. */
const restShare = 30;
/** A sale without differences is compared only this often while its ledger stays the same, and Redis has as many free units. */
const quietEveryMs = 600_000;

const driftCount = gaugeFrom(
  'floodgate_drift',
  'Differences between Redis and Postgres in live sales without data in transit, by kind.',
  'kind',
);
const driftOldest = gaugeFrom(
  'floodgate_drift_oldest_seconds',
  'Time since the oldest of these differences was first seen.',
);
const driftUnread = gaugeFrom(
  'floodgate_drift_sales_unread',
  'Live sales without a result in the last comparison, because records could not be read or data was in transit.',
);

/**
 * Regularly compares Redis with Postgres for every live sale without data in transit, with the audit's comparison. It
 * repairs nothing.
 */
@Injectable()
export class DriftJob {
  private readonly log = createLogger('drift');
  /** Each present difference, with the time at which it was first seen (`performance.now()`). */
  private seen = new Map<string, Drift & { sinceMs: number }>();
  /** The sales without differences, with the size of their ledger and the time when they were compared. */
  private sound = new Map<string, { entries: number; atMs: number }>();
  private unread = 0;
  private restUntilMs = 0;

  constructor(
    private readonly audit: AuditSale,
    private readonly sales: StockGaugeStore,
    private readonly gauges: StockGauges,
  ) {
    driftCount.read = () =>
      driftKinds.map((kind) => [{ kind }, [...this.seen.values()].filter((one) => one.kind === kind).length]);
    driftOldest.read = () => [[{}, this.oldestSeconds()]];
    driftUnread.read = () => [[{}, this.unread]];
  }

  @Job({ name: 'drift', everyMs })
  async run(stopping: AbortSignal): Promise<void> {
    if (performance.now() >= this.restUntilMs) await this.compare(stopping, quietEveryMs);
  }

  /** Compares all live sales once. @param keptMs for how long a good result holds for a sale whose ledger has not changed */
  async compare(stopping: AbortSignal, keptMs = 0): Promise<void> {
    const startedMs = performance.now();
    const seen: typeof this.seen = new Map();
    const sound: typeof this.sound = new Map();
    let unread = 0;
    for (const { saleId, entries } of await this.sales.liveSales()) {
      if (stopping.aborted) return; // between two sales, because a whole round may take long
      const last = this.sound.get(saleId);
      // If Redis has lost a sale's free units, nobody can buy, so its ledger stays the same.
      if (last?.entries === entries && startedMs - last.atMs < keptMs && this.gauges.agreesWithRedis(saleId)) {
        sound.set(saleId, last);
        continue;
      }
      // Data in transit explains any difference, so reading all orders would be useless. In a rush that took a quarter
      // of all processor time.
      if (!this.hasSeen(saleId) && (await this.audit.isSettling(saleId))) {
        unread++;
        continue;
      }
      const inspected = await this.audit.inspect(saleId, false);
      if (!inspected) continue;
      const { records, result, stable } = inspected;
      const known =
        stable && result.settling === 0 && records.redis !== 'unreachable' && records.messages !== 'unreachable';
      if (!known) unread++;
      else if (result.differences.length === 0) sound.set(saleId, { entries, atMs: startedMs });
      // While data is in transit, new differences may come from it. Differences seen before are kept.
      for (const drift of result.differences) {
        const before = this.seen.get(`${saleId} ${drift.text}`);
        if (known || before) seen.set(`${saleId} ${drift.text}`, before ?? { ...drift, sinceMs: performance.now() });
        if (known && !before) this.log.warn({ saleId, kind: drift.kind }, `Redis and Postgres differ: ${drift.text}`);
      }
    }
    this.seen = seen;
    this.sound = sound;
    this.unread = unread;
    this.restUntilMs = performance.now() + restShare * (performance.now() - startedMs);
  }

  private oldestSeconds(): number {
    const agesMs = [...this.seen.values()].map(({ sinceMs }) => performance.now() - sinceMs);
    return Math.max(0, ...agesMs) / 1_000;
  }

  private hasSeen(saleId: string): boolean {
    return [...this.seen.keys()].some((key) => key.startsWith(`${saleId} `));
  }
}
