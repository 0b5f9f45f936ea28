import {
  accept,
  merchantOf,
  refuse,
  saleOfReservation,
  type Answer,
  type Ask,
  type Refusal,
  type View,
} from '@floodgate/contracts';
import { Answers, Database, isoTime, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import type { OrderRow } from '../../purchase/order/order.row.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { OrderListStore } from '../../purchase/view/order-list.store.js';
import { CodeFinder } from './code-finder.js';
import type { PickedCode } from './code-redeemer.js';
import { OrderCodes } from './manage-codes.js';

/** Redeems codes for a till, which has the codes but not their orders. */
@Controller()
export class RedeemAtTillController {
  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly lists: OrderListStore,
    private readonly codes: OrderCodes,
    private readonly finder: CodeFinder,
  ) {}

  /** Redeems all of these codes, or none: then `errors` names the code. Refusals: NOT_FOUND, INVALID_TRANSITION. */
  @Answers('redeem-at-till')
  async redeem({ actor, codes }: Ask<'redeem-at-till'>): Promise<Answer<'redeem-at-till'>> {
    return this.database.transaction(async (tx) => {
      const picked = await this.pick(tx, merchantOf(actor), codes);
      if ('ok' in picked) return picked;
      const refused = await this.codes.redeemer.redeem(tx, actor, picked);
      if (refused) return refusalAt(refused.index, refused.refusal);
      return accept(await this.view(tx, picked));
    });
  }

  private async pick(tx: Transaction, merchantId: string, codes: readonly string[]): Promise<PickedCode[] | Refusal> {
    const owners = await this.finder.owners(tx, merchantId, codes);
    const orders = await this.lock(tx, owners);
    const picked: PickedCode[] = [];
    for (const [at, text] of codes.entries()) {
      const order = orders.get(owners[at] ?? '');
      // The records of its sale were deleted, so nobody can say what the code was for.
      const isGone = owners[at] !== null && !order;
      if (!order) return isGone ? refusalAt(at, spent) : refusalAt(at, unknown);
      const found = await this.codes.pick(tx, order, [text]);
      if ('ok' in found) return refusalAt(at, found);
      picked.push({ order, code: found.picked[0]! });
    }
    return picked;
  }

  /** Locks the orders in the same sequence as every other transaction. */
  private async lock(tx: Transaction, owners: readonly (string | null)[]): Promise<Map<string, OrderRow>> {
    const rids = [...new Set(owners.filter((owner) => owner !== null))].sort();
    const locked = new Map<string, OrderRow>();
    for (const [saleId, ofSale] of Map.groupBy(rids, saleOfReservation))
      if (saleId !== null)
        for (const order of await this.orders.lockAll(tx, saleId, ofSale)) locked.set(order.rid, order);
    return locked;
  }

  private async view(tx: Transaction, picked: readonly PickedCode[]): Promise<View.TillRedemptionView> {
    const orders = picked.map(({ order }) => order);
    const facts = await this.lists.itemFacts(orders, tx);
    const sale = await this.codes.sales.read(tx, orders[0]!.saleId);
    return {
      redeemedAt: isoTime(sale!.readAtMs),
      codes: picked.map(({ order, code: { itemId } }) => {
        const { skuId, title } = facts.get(itemId)!;
        return { orderId: order.rid, itemId, skuId, title };
      }),
    };
  }
}

const unknown = refuse('NOT_FOUND', 'No buyer of yours has this code.');
const spent = refuse('INVALID_TRANSITION', 'This code was used already, or is not good any more.', {
  state: 'REDEEMED',
});

const refusalAt = (index: number, { code, detail, extra }: Refusal): Refusal =>
  refuse(code, detail, { ...extra, errors: [{ path: `/codes/${index}`, message: detail }] });
