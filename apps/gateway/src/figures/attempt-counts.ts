import { Injectable } from '@nestjs/common';
import type { Refusal, SaleAttempts } from '@floodgate/contracts';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import { AttemptTallies } from './attempt-tallies.js';

/** Attempts are counted in short periods, so that the sums are recent. */
const periodMs = 250;
const periodsInSecond = 4;
const periodsKept = 40;
/** Sums that are shown without news from seckill. Older ones are replaced by those of this gateway alone. */
const sumsKeptMs = 2_000;
/** Seckill forgets a report after 3 s. Until then, a gateway without new attempts need not repeat it. */
const repeatMs = 2_000;
const watchedMs = 1_000;
/** A gateway to which nothing comes asks only this often what comes to the others. */
const requestTimeoutMs = 450;

interface Period {
  readonly number: number;
  attempts: number;
  readonly refused: Map<string, number>;
}

export interface AttemptReport {
  sales: SaleAttempts[];
  watched: string[];
}

/** Counts the attempts and refusals of each sale at this gateway, and knows the sums of all gateways for watched sales. */
@Injectable()
export class AttemptCounts {
  /** Monotonic milliseconds. */
  now: () => number = () => performance.now();
  private readonly sales = new Map<string, Period[]>();
  private sums = new Map<string, SaleAttempts>();
  private sumsAtMs = -Infinity;
  /** Until when the sums of these sales are requested. */
  private readonly watched = new Map<string, number>();
  private isNew = false;
  private reportedMs = -Infinity;

  constructor(
    private readonly catalogue: SaleCatalogue,
    private readonly tallies: AttemptTallies,
  ) {}

  /** Counts an answered attempt. @param refusal null if the buyer got a reservation */
  count(saleId: string, refusal: Refusal | null): void {
    let periods = this.sales.get(saleId);
    if (!periods) {
      // Anybody can send attempts for sales that do not exist.
      if (!this.catalogue.get(saleId)) return;
      this.sales.set(saleId, (periods = []));
    }
    const number = Math.floor(this.now() / periodMs);
    let period = periods.at(-1);
    if (period?.number !== number) periods.push((period = { number, attempts: 0, refused: new Map() }));
    period.attempts++;
    this.isNew = true;
    const reason = refusal ? reasonOf(refusal) : '';
    this.tallies.count(saleId, refusal, reason);
    if (refusal) period.refused.set(reason, (period.refused.get(reason) ?? 0) + 1);
  }

  /** The attempts at all gateways, if the sale is watched and seckill answers; otherwise those at this gateway. */
  of(saleId: string): SaleAttempts {
    const sum = this.now() - this.sumsAtMs < sumsKeptMs ? this.sums.get(saleId) : undefined;
    return sum ?? this.sumOf(saleId);
  }

  /** Requests the sums of all gateways with the reports of the next second. */
  watch(saleId: string): void {
    this.watched.set(saleId, this.now() + watchedMs);
  }

  /** What seckill should learn. @returns null if there is nothing to report */
  nextReport(): AttemptReport | null {
    for (const [saleId, untilMs] of this.watched) if (untilMs < this.now()) this.watched.delete(saleId);
    const agoMs = this.now() - this.reportedMs;
    const isOld = (this.sales.size > 0 && agoMs >= repeatMs) || (this.watched.size > 0 && agoMs >= requestTimeoutMs);
    if (!this.isNew && !isOld) return null;
    const report = {
      sales: [...this.sales.keys()].map((saleId) => this.sumOf(saleId)),
      watched: [...this.watched.keys()],
    };
    for (const { saleId, attempts, refused } of report.sales)
      if (attempts === 0 && Object.keys(refused).length === 0 && this.sales.get(saleId)?.length === 0)
        this.sales.delete(saleId);
    this.isNew = false;
    this.reportedMs = this.now();
    return report;
  }

  /** Takes the sums of all gateways. */
  hear(sums: readonly SaleAttempts[] | null): void {
    if (!sums) return;
    this.sums = new Map(sums.map((sum) => [sum.saleId, sum]));
    this.sumsAtMs = this.now();
  }

  private sumOf(saleId: string): SaleAttempts {
    const periods = this.sales.get(saleId) ?? [];
    const current = Math.floor(this.now() / periodMs);
    while (periods[0] && periods[0].number < current - periodsKept) periods.shift();
    const sum: SaleAttempts = { saleId, attempts: 0, refused: {} };
    for (const { number, attempts, refused } of periods) {
      // The current period is not complete.
      if (number < current && number >= current - periodsInSecond) sum.attempts += attempts;
      for (const [reason, count] of refused) sum.refused[reason] = (sum.refused[reason] ?? 0) + count;
    }
    return sum;
  }
}

/** The code, and for a limit which one it was. Buyers get the scope `sale` for three limits, which the counts tell apart. */
function reasonOf({ code, extra }: Refusal): string {
  const scope = extra?.['scope'];
  if (scope === 'sale' && extra?.['unpaidReservations']) return `${code} unpaid`;
  if (scope === 'sale' && extra?.['otherSession']) return `${code} session`;
  return typeof scope === 'string' ? `${code} ${scope}` : code;
}
