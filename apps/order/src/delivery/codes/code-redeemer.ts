import { refuse, respectsWithdrawals, type Actor, type Overrides, type Refusal } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { readHeldOrders } from '../../payment/money-records/held-orders.js';
import { CodeOwnerStore, type OwnedCode } from '../../purchase/codes/code-owner.store.js';
import { CodeReader } from '../../purchase/codes/code-reader.js';
import { openOf, unrefundedOf } from '../../purchase/order/buyer-withdrawal.js';
import { readOrderLines } from '../../purchase/order/order-lines.store.js';
import { OrderAnnouncer } from '../../purchase/order/order-announcer.js';
import type { OrderRow } from '../../purchase/order/order-row.js';
import { publicState } from '../../purchase/order/order-transitions.js';
import { quantityOf } from '../../purchase/order/refunded-units.js';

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
    private readonly reader: CodeReader,
    private readonly acts: AdminActs,
    private readonly announcer: OrderAnnouncer,
  ) {}

  /** Finds the order's codes with these texts. All must be valid; a repeated code counts once. */
  async pick(
    tx: Transaction,
    order: OrderRow,
    codes: readonly string[],
  ): Promise<{ picked: OwnedCode[]; owned: OwnedCode[] } | Refusal> {
    if (order.state !== 'FULFILLED')
      return refuse('INVALID_TRANSITION', 'order-has-no-codes', {
        state: publicState(order.state, order.payBy),
      });
    // After a refund at the provider, the payment shows the refund earlier than the order.
    if (await this.owners.isPaidBack(tx, order))
      return refuse('INVALID_TRANSITION', 'order-codes-refunded', {
        state: publicState(order.state, order.payBy),
      });
    const owned = await this.owners.ofOwners(tx, [order.rid], true);
    const picked = codes.map((code) => this.reader.match(owned, code));
    if (picked.includes(undefined)) return refuse('NOT_FOUND', 'code-not-in-order');
    const known = [...new Set(picked as OwnedCode[])];
    const spent = known.find(({ state }) => state !== 'ISSUED');
    return spent
      ? refuse('INVALID_TRANSITION', 'codes-spent', {
          state: spent.state,
        })
      : { picked: known, owned };
  }

  /** Redeems all codes, or none. A repeated code counts once. `index`: the code that is refused. */
  async redeem(
    tx: Transaction,
    { accountId }: Actor,
    picked: readonly PickedCode[],
    overrides: Overrides,
  ): Promise<{ index: number; refusal: Refusal } | null> {
    const distinct = [...new Map(picked.map((one) => [one.code.codeId, one])).values()];
    const orders = [...new Map(picked.map(({ order }) => [order.rid, order])).values()];
    const { spare, withdrawn, held } = await this.check(tx, orders, distinct);
    if (spare) return { index: picked.indexOf(spare), refusal: refunded };
    if (held && !overrides.despiteHold) return { index: picked.indexOf(held), refusal: onHold };
    if (withdrawn && respectsWithdrawals(overrides))
      return { index: picked.indexOf(withdrawn), refusal: buyerWithdrew };
    for (const [owner, ofOrder] of Map.groupBy(distinct, ({ order }) => order.rid)) {
      const codeIds = ofOrder.map(({ code }) => code.codeId);
      await this.owners.redeem(tx, codeIds);
      await this.owners.record(tx, 'redeemed', { actor: accountId, owner, codeIds });
      await this.acts.note(tx, {
        accountId,
        action: 'redeem-codes',
        subject: owner,
        after: {
          redeemed: codeIds.length,
          ...(withdrawn && { despiteWithdrawal: true }),
          ...(held && { despiteHold: true }),
        },
      });
    }
    await this.announcer.changed(tx, orders);
    return null;
  }

  /**
   * `spare`: the first code for which no unit is owed. An order has such codes if a unit was refunded before the codes were
   * issued, or by an earlier release. `withdrawn`: the first code beyond the units that the buyer wants to keep.
   * `held`: the first code of an order on hold.
   */
  async check(
    tx: Transaction,
    orders: readonly OrderRow[],
    picked: readonly PickedCode[],
  ): Promise<Record<'spare' | 'withdrawn' | 'held', PickedCode | undefined>> {
    const found = await readOrderLines(tx, orders);
    const items = [...Map.groupBy(picked, ({ order, code }) => `${order.rid} ${code.itemId}`).values()].map((codes) => {
      const { order, code } = codes[0]!;
      const { lines, declared } = found.get(order.rid)!;
      const owed = lines.find(({ itemId }) => itemId === code.itemId)?.owed ?? 0;
      const withdrawn = quantityOf(openOf(order, declared).flatMap(unrefundedOf), code.itemId);
      return { codes, owed, wanted: Math.max(0, owed - withdrawn) };
    });
    const holds = await readHeldOrders(tx, { rids: orders.map(({ rid }) => rid) });
    return {
      held: picked.find(({ order }) => holds.some(({ rid }) => rid === order.rid)),
      spare: items.flatMap(({ codes, owed }) => codes.slice(owed)).at(0),
      withdrawn: items.flatMap(({ codes, wanted }) => codes.slice(wanted)).at(0),
    };
  }
}

const refunded = refuse('INVALID_TRANSITION', 'voucher-refunded', {
  state: 'BURNED',
});
const onHold = refuse('INVALID_TRANSITION', 'order-on-hold', { state: 'FULFILLED' });
const buyerWithdrew = refuse('INVALID_TRANSITION', 'voucher-withdrawn', { state: 'WITHDRAWN' });
