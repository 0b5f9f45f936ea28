import type { Refusal } from '@floodgate/contracts';
import { Batchers, Database, type LaneKey, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { togetherInLane } from '../../../payment/race/payment-webhook-handler.js';
import { lockStock } from '../../../stock/ledger/lane-stock.js';
import type { RefundCall } from '../dialect/dialect.js';
import { afterRefund, afterRefusal, nextStep, type Change, type RefusedReservation } from './next-step.js';
import type { OrderKey, PartnerOrder } from './partner-order.js';
import { PartnerOrderStore, roundsOf } from './partner-order.store.js';
import { PartnerTaskStore } from './partner-task.store.js';
import { VoucherRecorder, type OrderChange } from './voucher-recorder.js';

/** Null: the order's next step. */
type Cause = RefundCall | RefusedReservation | null;
type Write = OrderKey & { cause: Cause };

/** Makes all changes of partners' orders. Each is decided again under the locks, because the caller's copy of the order may be old. */
@Injectable()
export class LaneWriter {
  /** As for payment webhooks: a second transaction would only wait for the lane's lock. */
  private readonly lanes = new Batchers((lane: LaneKey, writes: Write[]) => this.commit(lane, writes), togetherInLane);

  constructor(
    private readonly database: Database,
    private readonly orders: PartnerOrderStore,
    private readonly recorder: VoucherRecorder,
    private readonly tasks: PartnerTaskStore,
  ) {}

  /** Resolves after the commit. Only a refund can be refused. */
  async write(order: PartnerOrder, cause: Cause): Promise<Refusal | null> {
    const { partner, orderId, place } = order;
    if (!place) {
      // Such an order has ended, and has nothing that could change.
      return changeOf(order, cause).refusal ?? null;
    }
    return this.lanes.request([place.saleId, place.lane], { partner, orderId, cause });
  }

  private commit([saleId, lane]: LaneKey, writes: readonly Write[]): Promise<(Refusal | null)[]> {
    return this.database.transaction(async (tx) => {
      await lockStock(tx, saleId, new Map([[lane, []]]));
      await this.recorder.lock(tx, saleId, await this.orders.lock(tx, writes));
      const refusals = new Map<Write, Refusal>();
      for (const round of roundsOf(writes)) await this.writeRound(tx, saleId, round, refusals);
      return writes.map((write) => refusals.get(write) ?? null);
    });
  }

  private async writeRound(
    tx: Transaction,
    saleId: string,
    round: readonly Write[],
    refusals: Map<Write, Refusal>,
  ): Promise<void> {
    const changes: OrderChange[] = [];
    for (const [index, order] of (await this.orders.read(tx, round)).entries()) {
      // The records of its sale were deleted.
      if (!order) continue;
      const change = changeOf(order, round[index]!.cause);
      if (change.refusal) refusals.set(round[index]!, change.refusal);
      changes.push({ ...change, order });
    }
    await this.recorder.apply(tx, saleId, changes);
    await this.orders.change(
      tx,
      changes.flatMap(({ order: { partner, orderId }, row }) => (row ? [{ partner, orderId, ...row }] : [])),
    );
    await this.tasks.add(
      tx,
      round.filter((write) => write.cause?.kind === 'refund' && !refusals.has(write)),
      'refund',
    );
  }
}

function changeOf(order: PartnerOrder, cause: Cause): Change {
  if (cause) return cause.kind === 'refund' ? afterRefund(order, cause) : afterRefusal(order, cause);
  const step = nextStep(order);
  return step.next === 'change' ? step.change : {};
}
