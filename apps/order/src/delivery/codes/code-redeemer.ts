import { refuse, type Actor, type Refusal } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { CodeOwnerStore, type OwnedCode } from '../../purchase/codes/code-owner.store.js';
import { readLines } from '../../purchase/order/lines.store.js';
import { OrderAnnouncer } from '../../purchase/order/order.announcer.js';
import type { OrderRow } from '../../purchase/order/order.row.js';

/** An unused code of a locked order. */
export interface PickedCode {
  order: OrderRow;
  code: OwnedCode;
}

/** Redeems codes, and records who did it: in the history of the codes, and in the audit log. */
@Injectable()
export class CodeRedeemer {
  constructor(
    private readonly owners: CodeOwnerStore,
    private readonly acts: AdminActs,
    private readonly announcer: OrderAnnouncer,
  ) {}

  /** Redeems all codes, or none. A repeated code counts once. `index`: the code that is refused. */
  async redeem(
    tx: Transaction,
    { accountId }: Actor,
    picked: readonly PickedCode[],
  ): Promise<{ index: number; refusal: Refusal } | null> {
    const distinct = [...new Map(picked.map((one) => [one.code.codeId, one])).values()];
    const orders = [...new Map(picked.map(({ order }) => [order.rid, order])).values()];
    const spare = await this.spareOf(tx, orders, distinct);
    if (spare) return { index: picked.indexOf(spare), refusal: refunded };
    for (const [owner, ofOrder] of Map.groupBy(distinct, ({ order }) => order.rid)) {
      const codeIds = ofOrder.map(({ code }) => code.codeId);
      await this.owners.redeem(tx, codeIds);
      await this.owners.record(tx, 'redeemed', { actor: accountId, owner, codeIds });
      await this.acts.note(tx, {
        accountId,
        action: 'redeem-codes',
        subject: owner,
        after: { redeemed: codeIds.length },
      });
    }
    await this.announcer.changed(tx, orders);
    return null;
  }

  /**
   * The first code for which no unit is owed. An order has such codes if a unit was refunded before the codes were
   * issued, or by an earlier release.
   */
  async spareOf(
    tx: Transaction,
    orders: readonly OrderRow[],
    picked: readonly PickedCode[],
  ): Promise<PickedCode | undefined> {
    const found = await readLines(tx, orders);
    return [...Map.groupBy(picked, ({ order, code }) => `${order.rid} ${code.itemId}`).values()]
      .flatMap((same) => {
        const { order, code } = same[0]!;
        return same.slice(found.get(order.rid)!.lines.find(({ itemId }) => itemId === code.itemId)?.owed ?? 0);
      })
      .at(0);
  }
}

const refunded = refuse('INVALID_TRANSITION', 'This voucher was refunded, so its code is not valid any more.', {
  state: 'BURNED',
});
