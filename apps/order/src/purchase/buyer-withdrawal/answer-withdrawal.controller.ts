import { accept, because, refuse, saleOfReservation, type Answer, type Ask } from '@floodgate/contracts';
import { Answers, Database, texts } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { buyerWithdrawalsOf, stateOfDeclared } from '../order/buyer-withdrawal.js';
import { hasOpenBuyerWithdrawalSql } from '../order/lines.sql.js';
import { readLinesOf } from '../order/lines.store.js';
import { OrderAnnouncer } from '../order/order.announcer.js';
import { StaffOrders } from '../staff/staff-orders.js';

const foundMax = 10_000;

/** Staff find the open withdrawals of buyers, and mark those as answered that they do not refund. */
@Controller()
export class AnswerWithdrawalController {
  constructor(
    private readonly database: Database,
    private readonly staffOrders: StaffOrders,
    private readonly announcer: OrderAnnouncer,
    private readonly acts: AdminActs,
  ) {}

  @Answers('find-buyer-withdrawals')
  async find({ merchantId, saleId, rids }: Ask<'find-buyer-withdrawals'>): Promise<Answer<'find-buyer-withdrawals'>> {
    const rows = await this.database.query<{ rid: string }>(
      `SELECT o.rid FROM (
         SELECT sale_id, rid, min(declared_at) AS since FROM buyer_withdrawal JOIN sale s USING (sale_id)
         WHERE answered_at IS NULL AND refunded_at IS NULL AND ($1::text IS NULL OR s.merchant_id = $1) AND ($2::text IS NULL OR sale_id = $2)
           AND ($3::text[] IS NULL OR (sale_id, rid) IN (SELECT * FROM unnest($3::text[], $4::text[]))) GROUP BY 1, 2) AS asked
       JOIN LATERAL (SELECT * FROM orders WHERE sale_id = asked.sale_id AND rid = asked.rid OFFSET 0) AS o ON true
       WHERE ${hasOpenBuyerWithdrawalSql} ORDER BY asked.since LIMIT ${foundMax}`,
      [merchantId, saleId, rids ? texts(rids.map((rid) => saleOfReservation(rid) ?? '')) : null, texts(rids ?? [])],
    );
    return { rids: rows.map(({ rid }) => rid) };
  }

  /** Takes the number of one withdrawal, so that staff cannot answer a newer one that they have not seen. */
  @Answers('answerBuyerWithdrawal')
  answer({
    actor,
    path: { id: rid },
    body: { number },
  }: Ask<'answerBuyerWithdrawal'>): Promise<Answer<'answerBuyerWithdrawal'>> {
    return this.database.transaction(async (tx) => {
      const found = await this.staffOrders.lock(tx, actor, rid);
      if ('ok' in found) return found;
      const { order } = found;
      const declared = (await readLinesOf(tx, order)).declared.find((one) => one.number === number);
      if (!declared) return refuse('NOT_FOUND', because('withdrawal-not-found', { number }));
      if (stateOfDeclared(order, declared) === 'open') {
        await tx.query(
          'UPDATE buyer_withdrawal SET answered_at = clock_ms() WHERE sale_id = $1 AND rid = $2 AND number = $3',
          [order.saleId, rid, number],
        );
        await this.announcer.changed(tx, [order]);
        const { accountId } = actor;
        await this.acts.note(tx, { accountId, action: 'answer-buyer-withdrawal', subject: rid, after: { number } });
      }
      return accept(buyerWithdrawalsOf(order, await readLinesOf(tx, order)));
    });
  }
}
