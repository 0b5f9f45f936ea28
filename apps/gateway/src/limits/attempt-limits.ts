import { Injectable } from '@nestjs/common';
import { personKeyInSale, type SaleDocument } from '@floodgate/contracts';
import { Switches } from '../switches/switches.js';
import type { Limited } from '../http/rate-limited.js';
import { TokenBuckets } from './token-buckets.js';

const keysMax = 262_144;
const salesMax = 1_024;

/**
 * Limits attempts in a sale before they reach Redis, in each gateway separately: per person (`attemptsPerMinute` of
 * the sale, all of which may come at once) and for all accounts together (`totalAttemptsPerMinute` of the sale, or the
 * switch for all sales, whichever is lower).
 */
@Injectable()
export class AttemptLimits {
  private readonly ofAccounts = new TokenBuckets(keysMax);
  private readonly ofSales = new TokenBuckets(salesMax);
  /** Monotonic milliseconds. */
  now: () => number = () => performance.now();

  constructor(private readonly switches: Switches) {}

  /** Counts an attempt. @returns the exceeded limit, if any */
  count(document: SaleDocument, accountId: string): Limited | null {
    const { saleId, limits } = document;
    const { attemptsPerMinute, totalAttemptsPerMinute = Infinity } = limits;
    const ofSale = Math.min(
      totalAttemptsPerMinute,
      this.switches.values['limits.sale.attempts-per-minute'] || Infinity,
    );
    if (!attemptsPerMinute && ofSale === Infinity) return null;
    const nowMs = this.now();
    let waitMs = attemptsPerMinute
      ? this.ofAccounts.take(
          `${saleId}|${personKeyInSale(document, accountId)}`,
          attemptsPerMinute,
          attemptsPerMinute,
          nowMs,
        )
      : 0;
    // A tenth of a minute's attempts may come at once: enough for the burst at the opening, without leaving the next
    // seconds empty.
    if (waitMs === 0 && ofSale < Infinity) waitMs = this.ofSales.take(saleId, ofSale, Math.ceil(ofSale / 10), nowMs);
    return waitMs === 0 ? null : { scope: 'sale', waitMs };
  }
}
