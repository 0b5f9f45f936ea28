import { heartbeatEveryMs, saleOfReservation } from '@floodgate/contracts';
import { createLogger, Database, gaugeFrom, numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { OrderRow } from '../order/order-row.js';
import { checkoutSql, creditAllSql, creditBatchMax, creditSomeSql, extendSql, waitSql } from './deadline-sql.js';
import { outageMinMs, OutageStore, type Outage } from './outage.store.js';
import { removeUnemailedWins } from './unemailed-wins.js';

/** Once a heartbeat is this old, expiry waits to see whether an outage has begun. */
const overdueMs = 1.5 * heartbeatEveryMs;

const stoppedSeconds = gaugeFrom(
  'floodgate_payment_clock_stopped_seconds',
  'How long the oldest ongoing outage has been extending the deadlines of unpaid orders.',
);

/** The only code that moves an order's deadline, and only ever to a later time. Each reason for moving it has its own cap. */
@Injectable()
export class Deadlines {
  private readonly log = createLogger('deadlines');
  private ongoing: readonly Outage[] = [];

  constructor(
    private readonly database: Database,
    private readonly outages: OutageStore,
  ) {
    stoppedSeconds.read = () => [[{}, Math.max(0, ...this.ongoing.map(durationMs)) / 1_000]];
  }

  get isClockStopped(): boolean {
    return this.ongoing.length > 0;
  }

  /** Gives unpaid orders the time that outages have cost them. @returns the time up to which deadlines are final */
  async creditAll(): Promise<Date> {
    const { now, outages } = await this.outages.read();
    this.report(outages.filter((outage) => !outage.isOver && counts(outage)));
    for (const outage of outages) {
      const values = [outage.cause, outage.beganAt, outage.until, outage.isOver];
      if (counts(outage)) while ((await this.database.query(creditAllSql, values)).length === creditBatchMax);
      if (outage.isOver) await this.outages.forget(outage);
    }
    const undecided = outages.filter((outage) => !outage.isOver && !counts(outage));
    return new Date(Math.min(now.getTime(), ...undecided.map(({ beganAt }) => beganAt.getTime() + overdueMs)));
  }

  /** Brings these orders' deadlines up to date, for callers that can't wait for {@link creditAll}. */
  async credit(rids: readonly string[]): Promise<void> {
    const { outages } = await this.outages.read();
    for (const { cause, beganAt, until } of outages.filter(counts))
      await this.database.query(creditSomeSql, [cause, beganAt, until, ...keysOf(rids)]);
  }

  /** From now on, an email outage no longer stops these winners' clocks. */
  async noteEmailed(rids: readonly string[]): Promise<void> {
    if (rids.length === 0) return;
    await this.credit(rids);
    await removeUnemailedWins(this.database, rids);
  }

  /** Adds waits for a provider's rate limit, starting now. An expired order stays expired. */
  async addWaits(waits: readonly { rid: string; waitMs: number }[]): Promise<void> {
    const sorted = waits.toSorted((a, b) => (a.rid < b.rid ? -1 : 1));
    await this.database.query({ name: 'orders-extend', text: waitSql }, [
      ...keysOf(sorted.map(({ rid }) => rid)),
      numbers(sorted.map(({ waitMs }) => waitMs)),
    ]);
  }

  /** Holds a locked, unpaid order while a shop charges its buyer. @returns its deadline, or null if too little time is left */
  async holdForCheckout(tx: Transaction, { saleId, rid }: OrderRow, seconds: number): Promise<Date | null> {
    const [held] = await tx.query<{ payBy: Date }>({
      name: 'orders-hold-for-checkout',
      text: checkoutSql,
      values: [saleId, rid, seconds],
    });
    return held?.payBy ?? null;
  }

  /** Gives a locked, unpaid order the later deadline that staff chose. Returns false if its current one has passed. */
  async extend(tx: Transaction, { saleId, rid }: OrderRow, payBy: Date): Promise<boolean> {
    return (await tx.query(extendSql, [saleId, rid, payBy])).length > 0;
  }

  /** The payment window of the next order to expire, or null if none expires within a minute. */
  async expiringWindowMs(): Promise<number | null> {
    const [next] = await this.database.query<{ windowMs: number }>({
      name: 'orders-expiring',
      text: `SELECT extract(epoch FROM pay_by - created_at - coalesce(outage_time, '0') - coalesce(checkout_time, '0'))::float8 * 1000
          AS "windowMs" FROM orders
        WHERE state = 'PENDING' AND pay_by BETWEEN statement_timestamp() AND statement_timestamp() + interval '1 minute'
        ORDER BY pay_by LIMIT 1`,
    });
    return next?.windowMs ?? null;
  }

  private report(ongoing: readonly Outage[]): void {
    for (const { cause, beganAt } of ongoing)
      if (!this.ongoing.some((known) => known.cause === cause))
        this.log.warn({ cause, beganAt }, 'an outage has stopped the clock of unpaid orders');
    this.ongoing = ongoing;
  }
}

const durationMs = ({ beganAt, until }: Outage): number => until.getTime() - beganAt.getTime();
const counts = (outage: Outage): boolean => durationMs(outage) >= outageMinMs;

/** Sale IDs and order IDs, in the order in which all transactions lock orders. */
function keysOf(rids: readonly string[]): string[] {
  const sorted = rids.toSorted();
  return [texts(sorted.map(saleOfReservation)), texts(sorted)];
}
