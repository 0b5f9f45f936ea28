import { accept, because, refuse, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { buyerWithdrawalsOf, stateOfDeclared } from '../order/buyer-withdrawal.js';
import { readOrderLinesOf } from '../order/order-lines.store.js';
import { OrderAnnouncer } from '../order/order-announcer.js';
import { StaffOrders } from '../staff/staff-orders.js';
import { findOpenWithdrawals, markResponded } from './buyer-withdrawal.store.js';

/** Staff find the open withdrawals of buyers, and mark those as answered that they do not refund. */
@Controller()
export class AnswerBuyerWithdrawalController {
  constructor(
    private readonly database: Database,
    private readonly staffOrders: StaffOrders,
    private readonly announcer: OrderAnnouncer,
    private readonly acts: AdminActs,
  ) {}

  @Answers('find-buyer-withdrawals')
  async find({
    merchantId,
    saleId,
    rids,
  }: RequestOf<'find-buyer-withdrawals'>): Promise<ResponseOf<'find-buyer-withdrawals'>> {
    return { rids: await findOpenWithdrawals(this.database, { merchantId, saleId, rids }) };
  }

  /** Takes the number of one withdrawal, so that staff cannot answer a newer one that they have not seen. */
  @Answers('answerBuyerWithdrawal')
  answer({
    actor,
    path: { id: rid },
    body: { number },
  }: RequestOf<'answerBuyerWithdrawal'>): Promise<ResponseOf<'answerBuyerWithdrawal'>> {
    return this.database.transaction(async (tx) => {
      const found = await this.staffOrders.lock(tx, actor, rid);
      if ('ok' in found) return found;
      const { order } = found;
      const declared = (await readOrderLinesOf(tx, order)).declared.find((one) => one.number === number);
      if (!declared) return refuse('NOT_FOUND', because('withdrawal-not-found', { number }));
      if (stateOfDeclared(order, declared) === 'open') {
        await markResponded(tx, order, number);
        await this.announcer.changed(tx, [order]);
        const { accountId } = actor;
        await this.acts.note(tx, {
          accountId,
          action: 'answer-buyer-withdrawal',
          subject: rid,
          after: { number },
        });
      }
      return accept(buyerWithdrawalsOf(order, await readOrderLinesOf(tx, order)));
    });
  }
}
