import { accept, because, moneyText, refuse, type ResponseOf, type RequestOf, type View } from '@floodgate/contracts';
import { Answers, Database, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../../common/admin-acts.js';
import { IdempotencyKeyStore, type KeyScope } from '../../../purchase/idempotency/idempotency-key.store.js';
import { stateOfDeclared, type Declared } from '../../../purchase/order/buyer-withdrawal.js';
import { isLive } from '../../../purchase/order/order-lines.js';
import { readOrderLinesOf } from '../../../purchase/order/order-lines.store.js';
import type { OrderRow } from '../../../purchase/order/order-row.js';
import { publicState } from '../../../purchase/order/order-transitions.js';
import { quantityOf } from '../../../purchase/order/refunded-units.js';
import { StaffOrders, type FoundOrder } from '../../../purchase/staff/staff-orders.js';
import { moneyLeftOf, BuyerWithdrawalRefunds, type Due } from './buyer-withdrawal-refunds.js';

type Request = RequestOf<'settle-buyer-withdrawal'>;
type Response = ResponseOf<'settle-buyer-withdrawal'>;
type Settlement = View.Schema<'BuyerWithdrawalSettlement'>;

/** Staff settle one withdrawal of a buyer. Its number makes the request idempotent. */
@Controller()
export class SettleBuyerWithdrawalController {
  constructor(
    private readonly database: Database,
    private readonly staffOrders: StaffOrders,
    private readonly settlement: BuyerWithdrawalRefunds,
    private readonly keys: IdempotencyKeyStore,
    private readonly acts: AdminActs,
  ) {}

  /** Refusals: NOT_FOUND, INVALID_TRANSITION, RATE_LIMITED. */
  @Answers('settle-buyer-withdrawal')
  settle(request: Request): Promise<Response> {
    const { actor, rid, number } = request;
    return this.database.transaction(async (tx) => {
      const found = await this.staffOrders.lock(tx, actor, rid);
      if ('ok' in found) return found;
      const { order } = found;
      const { lines, declared } = await readOrderLinesOf(tx, order);
      const withdrawal = declared.find((one) => one.number === number);
      if (!withdrawal) return refuse('NOT_FOUND', because('withdrawal-not-found', { number }));
      const state = stateOfDeclared(order, withdrawal);
      if (state === 'refunded') return accept({ replayed: true, settlement: await this.earlier(tx, order, number) });
      if (state === 'answered')
        return refuse('INVALID_TRANSITION', because('withdrawal-answered', { number }), {
          state: publicState(order.state, order.payBy),
        });
      const due = await this.settlement.dueOf(tx, order, withdrawal);
      const redeemed = lines
        .filter(({ kind }) => kind === 'voucher')
        .reduce(
          (sum, { itemId, out, owed }) => sum + Math.min(out, Math.max(0, quantityOf(due.items, itemId) - owed)),
          0,
        );
      const settlement = { ...viewOf(order, number, due), ...(redeemed > 0 && { redeemed }) };
      if (request.dryRun) return accept({ replayed: false, settlement });
      return this.refund(tx, request, found, { withdrawal, due, settlement });
    });
  }

  private async refund(
    tx: Transaction,
    { actor, rid, number, units, dayMax }: Request,
    found: FoundOrder,
    plan: { withdrawal: Declared; due: Due; settlement: Settlement },
  ): Promise<Response> {
    const { limit } = this.staffOrders;
    const tooMany = await limit.take(actor, found.sale, dayMax, tx);
    if (tooMany) return tooMany;
    const started = await this.settlement.settle(tx, found, plan.withdrawal, plan.due, units);
    if ('ok' in started) {
      await limit.giveBack(actor, found.sale, tx);
      return started;
    }
    const { refund, refundId } = started;
    const settlement = {
      ...plan.settlement,
      ...(refund.units && { units: refund.units }),
      ...(refund.freed && { freed: refund.freed }),
      ...(refund.writtenOff && { writtenOff: refund.writtenOff }),
      ...(refundId && { refundId }),
    };
    await this.keys.bind(tx, scopeOf(found.order, number), { fingerprint: '', status: 200, body: settlement });
    await this.acts.note(tx, {
      accountId: actor.accountId,
      action: 'settle-buyer-withdrawal',
      subject: rid,
      after: { number, amount: moneyText(settlement.amount), freed: refund.freed, writtenOff: refund.writtenOff },
    });
    return accept({ replayed: false, settlement });
  }

  /** The response of the request that settled the withdrawal. If another refund did, nothing is due. */
  private async earlier(tx: Transaction, order: OrderRow, number: number): Promise<Settlement> {
    const [bound] = await this.keys.findAll(tx, [scopeOf(order, number)]);
    if (bound) return bound.body as Settlement;
    const left = isLive(order) ? await moneyLeftOf(tx, order) : 0;
    return viewOf(order, number, { items: [], amount: 0, shipping: 0, left });
  }
}

/** The response is stored with the buyer's keys, so that all staff get it, and so that it is deleted with them. */
const scopeOf = ({ accountId, rid }: OrderRow, number: number): KeyScope => ({
  accountId,
  route: 'settle-buyer-withdrawal',
  subject: rid,
  key: `${number}`,
});

const viewOf = (
  { rid, currency }: OrderRow,
  number: number,
  { items, amount, shipping, left }: Pick<Due, 'items' | 'amount' | 'shipping' | 'left'>,
): Settlement => ({
  orderId: rid,
  number,
  items,
  amount: { amount, currency },
  ...(shipping > 0 && { shipping: { amount: shipping, currency } }),
  left: { amount: left, currency },
});
