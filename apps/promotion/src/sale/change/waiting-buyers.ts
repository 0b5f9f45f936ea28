import { refuse, saleStateAt, type Refusal, type SaleWarning } from '@floodgate/contracts';
import { RequestClient, unlessSilent } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { warningOf } from '../preflight/check-rows.js';
import type { Sale } from '../sale.js';

/** Checks what a change means for buyers who are already in the sale's queue, which they can join as soon as it is approved. */
@Injectable()
export class WaitingBuyers {
  constructor(private readonly client: RequestClient) {}

  /** A pickup order binds its buyer without a payment, so nobody who asked for delivery may get one, or the other way round. */
  async refusal(sale: Sale, changes: Partial<Sale>, nowMs: number): Promise<Refusal | null> {
    const { collectByMs = sale.collectByMs } = changes;
    if ((collectByMs === null) === (sale.collectByMs === null)) return null;
    const waiting = await this.count(sale);
    if (waiting === null) return refuse('UNAVAILABLE', 'service-unavailable');
    return waiting === 0
      ? null
      : refuse('INVALID_TRANSITION', 'pickup-fixed-by-queue', { state: saleStateAt(sale, nowMs) });
  }

  /** Says what a higher price means for them. Empty if the order service does not respond. */
  async warnings(sale: Sale, { items = [], shipping }: Partial<Sale>): Promise<SaleWarning[]> {
    const costsMore =
      items.some(({ price }, at) => price.amount > sale.items[at]!.price.amount) ||
      (shipping?.fee.amount ?? 0) > (sale.shipping?.fee.amount ?? 0);
    if (!costsMore || !(await this.count(sale))) return [];
    const warnings = [warningOf('queue', 'queue-must-accept-price')];
    return sale.returns === 'list' ? [...warnings, warningOf('queue', 'waitlist-keeps-price')] : warnings;
  }

  private async count(sale: Sale): Promise<number | null> {
    const counted = await unlessSilent(this.client.request('count-queue-entries', { saleId: sale.id }));
    return counted ? counted.waiting : null;
  }
}
