import { personKeyInSale } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { CodeOwnerStore } from '../../../purchase/codes/code-owner.store.js';
import { areCodesUnseen, hasSeenCodes } from '../../../purchase/codes/unseen-codes.js';
import { OrderEnding } from '../../../purchase/ending/order-ending.js';
import { isDeclinable, isFreeWin } from '../../../purchase/order/free-wins.js';
import { isLive } from '../../../purchase/order/order-lines.js';
import { readOrderLinesOf } from '../../../purchase/order/order-lines.store.js';
import type { OrderRow } from '../../../purchase/order/order-row.js';
import { OrderStore } from '../../../purchase/order/order.store.js';
import { ordersOfPeople } from '../../../purchase/order/orders-of-person-sql.js';
import { PurchaseService } from '../../../purchase/place-order/purchase.service.js';
import { lockStock } from '../../../stock/ledger/lane-stock.js';
import { SaleStore, type SaleCopy } from '../../../stock/sale/sale.store.js';

const cause = 'cancelled-by-buyer';

/** How the caller reached the order. The link in a winner's email may have been forwarded. */
export type Access = 'login' | 'link';
type Result = 'declined' | 'kept' | 'needs-login';

/** Lets a winner give back a free order. Unlike an unpaid one, it would never lapse by itself. */
@Injectable()
export class DeclineOrder {
  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly sales: SaleStore,
    private readonly codes: CodeOwnerStore,
    private readonly ending: OrderEnding,
    private readonly purchaseService: PurchaseService,
  ) {}

  /** If the process dies halfway, a retry or the sweeper closes it. */
  async decline(rid: string, accountId: string, access: Access): Promise<Result> {
    const order = await this.orders.find(rid, accountId);
    if (!order || !isFreeWin(order)) return 'kept';
    const result = await this.database.transaction((tx) => this.begin(tx, order, access));
    if (result === 'declined')
      await this.database.transaction((tx) => this.purchaseService.closeOrders(tx, order.saleId, [rid], cause));
    return result;
  }

  private async begin(tx: Transaction, { saleId, lane, rid }: OrderRow, access: Access): Promise<Result> {
    await lockStock(tx, saleId, new Map([[lane, []]]));
    const order = await this.orders.lock(tx, rid);
    const sale = await this.sales.read(tx, saleId);
    if (!order || !sale) return 'kept';
    if (!isLive(order)) return order.cause === cause ? 'declined' : 'kept';
    const { lines } = await readOrderLinesOf(tx, order);
    if (!isDeclinable(order, lines)) return 'kept';
    if (access === 'link' && (await hasSeenCodes(tx, order))) return 'needs-login';
    if (!(await this.takeCodes(tx, sale, order))) return 'kept';
    await this.ending.begin(tx, saleId, [rid], cause);
    return 'declined';
  }

  /** Returns unseen codes to the pool and burns seen ones, whatever the item's refund policy. False if the buyer has to keep them. */
  private async takeCodes(tx: Transaction, sale: SaleCopy, order: OrderRow): Promise<boolean> {
    const codeIds = (await this.codes.ofOwners(tx, [order.rid])).map(({ codeId }) => codeId);
    if (codeIds.length === 0) return true;
    const areUnseen = await areCodesUnseen(tx, order);
    if (!areUnseen && (await hasBurnedCodes(tx, sale, order))) return false;
    await (areUnseen ? this.codes.free(tx, codeIds) : this.codes.burn(tx, codeIds));
    const event = { actor: 'system', owner: order.rid, reason: 'declined', codeIds };
    await this.codes.record(tx, areUnseen ? 'returned' : 'burned', event);
    return true;
  }
}

/** Declining frees the purchase limit, so someone who could do it repeatedly with seen codes could read the whole pool. */
async function hasBurnedCodes(tx: Transaction, sale: SaleCopy, order: OrderRow): Promise<boolean> {
  const declined = await ordersOfPeople<{ accountId: string }>(tx, sale.saleId, [order], {
    name: 'declined-with-burned-codes',
    columns: 'o.account_id AS "accountId"',
    condition: `o.sale_id = $1 AND o.cause = '${cause}' AND EXISTS (SELECT FROM code WHERE owner = o.rid AND state = 'BURNED')`,
  });
  return declined.some(({ accountId }) => personKeyInSale(sale, accountId) === personKeyInSale(sale, order.accountId));
}
