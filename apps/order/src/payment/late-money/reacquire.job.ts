import { crashPoint, createLogger, Database, Job, metrics } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Counter } from '@prometheus-io/client';
import { excludedAmong } from '../../purchase/gate/excluded-sql.js';
import { SellingGate } from '../../purchase/gate/selling-gate.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { ReacquisitionStore, type Reacquisition } from '../money-records/reacquisition.store.js';
import { LateMoney, type Settled } from './late-money.js';
import { ReserveClient } from './reserve.client.js';
import { SaleStore } from '../../stock/sale/sale.store.js';

/** The wait for the order of a successful reservation. Usually the order exists within moments. */
const orderDelaySeconds = 0.5;
/** A buyer's money waits at most this long for the reserve service to answer, or for a stop to end. */
const giveUpAfterSeconds = 900;

const endedCounter = new Counter({
  name: 'floodgate_late_payments_total',
  help: 'Late payments of sales that reacquire, by outcome.',
  labelNames: ['outcome'],
  registers: [metrics],
});

/**
 * Reserves units again for payments that came too late. The new reservation's id is derived from the old one, so any
 * step may run twice (after a crash, or in two instances) and still takes one unit and pays one order.
 */
@Injectable()
export class ReacquireJob {
  private readonly log = createLogger('reacquire');

  constructor(
    private readonly rows: ReacquisitionStore,
    private readonly orders: OrderStore,
    private readonly reserveClient: ReserveClient,
    private readonly money: LateMoney,
    private readonly gate: SellingGate,
    private readonly database: Database,
    private readonly sales: SaleStore,
  ) {}

  @Job({ name: 'reacquire', everyMs: 500, watches: ['reacquisition'] })
  async run(stopping: AbortSignal): Promise<void> {
    await this.rows.waiting.drain((late) => this.settle(late), stopping);
  }

  private async settle(late: Reacquisition): Promise<void> {
    const { paymentId, rid, newRid, attempts } = late;
    const settled = await this.step(late);
    if (settled === 'waiting') return this.rows.waiting.putOff(late, orderDelaySeconds, null);
    if (settled === 'ended') return;
    endedCounter.inc({ outcome: settled });
    this.log.info({ paymentId, rid, newRid, attempts, outcome: settled }, 'late money is settled');
  }

  /** Throws if the outcome is still unknown; the job then tries again. */
  private async step(late: Reacquisition): Promise<Settled> {
    if (await this.orders.find(late.newRid)) return this.money.settle(late);
    if (!late.captured) return this.money.giveUp(late, 'the provider gave it back', late.attempts > 1);
    const { saleId, accountId } = late;
    if (await this.isHandedOver(saleId))
      return this.money.giveUp(late, 'a copy has the remaining stock', late.attempts > 1);
    const isExcluded = (await excludedAmong(this.database, saleId, [accountId])).length > 0;
    const merchantId = (await this.sales.find(saleId))?.merchantId;
    const verdict = await this.gate.check('late-payment', { accountId, merchantId, isExcluded });
    if (late.ageSeconds > giveUpAfterSeconds)
      return this.money.giveUp(
        late,
        verdict === 'stopped' ? 'selling was stopped' : 'no answer to the reservation',
        true,
      );
    if (verdict === 'unknown') throw new Error('the promotion service does not answer');
    if (verdict === 'stopped') return 'waiting';
    if (verdict) return this.money.giveUp(late, verdict, late.attempts > 1);
    crashPoint('reacquire.before-reserve');
    const { answer, word } = await this.reserveClient.reserve(late);
    crashPoint('reacquire.after-reserve');
    if (answer === 'held') return 'waiting';
    // An earlier request may have succeeded although its response was lost.
    if (answer === 'refused') return this.money.giveUp(late, word, late.attempts > 1);
    throw new Error(`the reservation was answered with ${word}`);
  }

  private async isHandedOver(saleId: string): Promise<boolean> {
    return (
      (await this.database.query('SELECT FROM sale WHERE sale_id = $1 AND stock_handed_over', [saleId])).length > 0
    );
  }
}
