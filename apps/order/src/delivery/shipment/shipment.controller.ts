import { owedGoods, saleOfReservation, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, Database, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SaleWithdrawalStore } from '../../payment/closing/sale-withdrawal/sale-withdrawal.store.js';
import { openOf } from '../../purchase/order/buyer-withdrawal.js';
import { goodsWithShop } from '../../purchase/order/goods-with-shop.js';
import { isLive, standingOuts } from '../../purchase/order/order-lines.js';
import {
  addMoves,
  readOrderLines,
  undoParcels,
  type NewMove,
  type OrderLines,
} from '../../purchase/order/order-lines.store.js';
import { OrderAnnouncer } from '../../purchase/order/order-announcer.js';
import type { OrderRow } from '../../purchase/order/order-row.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { publicState } from '../../purchase/order/order-transitions.js';
import { lockStock } from '../../stock/ledger/lane-stock.js';
import { SaleStore } from '../../stock/sale/sale.store.js';

type Noted = ResponseOf<'note-shipments'>;

/** Turns the parcels of fulfilment into moves, and refuses parcels that must not leave. */
@Controller()
export class ShipmentController {
  constructor(
    private readonly database: Database,
    private readonly sales: SaleStore,
    private readonly orders: OrderStore,
    private readonly announcer: OrderAnnouncer,
    private readonly withdrawals: SaleWithdrawalStore,
  ) {}

  @Answers('note-shipments')
  async note(request: RequestOf<'note-shipments'>): Promise<ResponseOf<'note-shipments'>> {
    const noted: Noted[] = [];
    for (const [saleId, rids] of Map.groupBy(new Set(request.rids), (rid) => saleOfReservation(rid) ?? ''))
      noted.push(await this.database.transaction((tx) => this.move(tx, saleId, { ...request, rids })));
    return { refused: noted.flatMap((one) => one.refused) };
  }

  private async move(tx: Transaction, saleId: string, request: RequestOf<'note-shipments'>): Promise<Noted> {
    if (!request.isShipped) await this.lockLanes(tx, saleId, request.rids);
    const orders = new Map((await this.orders.lockAll(tx, saleId, request.rids)).map((order) => [order.rid, order]));
    const found = await readOrderLines(tx, [...orders.values()]);
    const isWithdrawn = (await this.sales.read(tx, saleId))?.state === 'WITHDRAWN';
    const refused: Noted['refused'] = [];
    const moves = request.rids.flatMap((rid): NewMove[] => {
      const order = orders.get(rid);
      const own = found.get(rid);
      if (!request.isShipped) return undoParcels(rid, own?.moves ?? []);
      let state = order && own ? errorOf(order, own, isWithdrawn) : null;
      if (state === undefined && request.respectsWithdrawals && openOf(order!, own!.declared).length > 0)
        state = 'BUYER_WITHDREW';
      if (state !== undefined) refused.push({ rid, state });
      const items = state === undefined ? owedGoods(own!.lines) : [];
      return items.length > 0
        ? [
            {
              rid,
              kind: 'out',
              cause: 'parcel',
              causeId: `${request.parcels?.[rid] ?? 1}`,
              items,
            },
          ]
        : [];
    });
    await addMoves(tx, saleId, moves);
    const moved = moves.map(({ rid }) => orders.get(rid)!);
    await this.announcer.changed(tx, moved, request.isShipped ? { byParcel: true } : {});
    // The buyer has neither the goods nor the money now, so the withdrawal must look at the order again.
    if (isWithdrawn && moves.length > 0) await this.withdrawals.reopen(tx, saleId);
    return { refused };
  }

  /** A withdrawal waits for these locks before it reads the orders. So it sees an undo, or the undo sees the withdrawal. */
  private async lockLanes(tx: Transaction, saleId: string, rids: readonly string[]): Promise<void> {
    const orders = await this.orders.read(tx, saleId, rids);
    if (orders.length > 0) await lockStock(tx, saleId, new Map(orders.map(({ lane }) => [lane, []])));
  }
}

/** Returns why no parcel of this order may leave, or undefined if one may. */
function errorOf(order: OrderRow, { lines, moves }: OrderLines, isWithdrawn: boolean): string | undefined {
  if (!isLive(order)) return order.state === 'REFUNDING' ? order.state : publicState(order.state, order.payBy);
  const causes = standingOuts(moves).map(({ cause }) => cause);
  if (causes.includes('receipt')) return 'HANDED_OVER';
  // The first parcel has taken out all goods, because nobody says what is in which parcel.
  if (causes.includes('parcel')) return undefined;
  // A shop that delivers by itself may still report its parcels, so that buyers can track them.
  if (goodsWithShop(moves).length > 0) return undefined;
  if (isWithdrawn) return 'WITHDRAWN';
  // A merchant may send printed vouchers by post.
  const hasGoods = lines.some(({ kind }) => kind === 'goods');
  return hasGoods && owedGoods(lines).length === 0 ? 'NOTHING_OWED' : undefined;
}
