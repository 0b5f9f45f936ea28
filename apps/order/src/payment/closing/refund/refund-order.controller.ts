import { createHash } from 'node:crypto';
import { accept, refuse, type ResponseOf, type RequestOf, type View } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../../common/admin-acts.js';
import { IdempotencyKeyStore, type KeyScope } from '../../../purchase/idempotency/idempotency-key.store.js';
import { StaffOrders } from '../../../purchase/staff/staff-orders.js';
import { CreditedRefunds } from './credited-refunds.js';

/** Staff refund one paid order, or a part of its money. */
@Controller()
export class RefundOrderController {
  constructor(
    private readonly database: Database,
    private readonly staffOrders: StaffOrders,
    private readonly refunds: CreditedRefunds,
    private readonly keys: IdempotencyKeyStore,
    private readonly acts: AdminActs,
  ) {}

  /** Refusals: NOT_FOUND, IDEMPOTENCY_KEY_REUSED, and those of `StartRefund`. */
  @Answers('refund-order')
  async refund({
    actor,
    rid,
    key,
    dayMax,
    ...request
  }: RequestOf<'refund-order'>): Promise<ResponseOf<'refund-order'>> {
    const scope: KeyScope = { accountId: actor.accountId, route: 'refund-order', subject: rid, key };
    const { units, reason, amount, items, itemUnits, shipping } = request;
    const options = [shipping && 'shipping', itemUnits].filter(Boolean);
    const fingerprint = createHash('sha256')
      .update(JSON.stringify(units ? [units, reason] : [reason, amount, items, ...options]))
      .digest('base64url');
    return this.database.transaction(async (tx) => {
      const found = await this.staffOrders.lock(tx, actor, rid);
      if ('ok' in found) return found;
      const [bound] = await this.keys.findAll(tx, [scope]);
      if (bound)
        return bound.fingerprint === fingerprint
          ? accept({ replayed: true, refund: bound.body as View.RefundedOrderView })
          : refuse('IDEMPOTENCY_KEY_REUSED', 'key-reused');
      const { limit } = this.staffOrders;
      const tooMany = await limit.take(actor, found.sale, dayMax, tx);
      if (tooMany) return tooMany;
      const started = await this.refunds.start(tx, found, request);
      if ('ok' in started) {
        await limit.giveBack(actor, found.sale, tx);
        return started;
      }
      const { refund, after } = started;
      await this.keys.bind(tx, scope, { fingerprint, status: 202, body: refund });
      await this.acts.note(tx, {
        accountId: actor.accountId,
        action: 'refund-order',
        subject: rid,
        reason,
        before: { state: found.order.state },
        after,
      });
      return accept({ replayed: false, refund });
    });
  }
}
