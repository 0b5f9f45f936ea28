import { accept, withHouseholdHold } from '@floodgate/contracts';
import { Controller } from '@nestjs/common';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { pageQuery } from '../openapi/page-query.js';
import { OrderDocuments } from '../status/order-documents.js';
import { isRefusal, Services } from '../services.js';

/** Orders, reports and comparisons of the order service, for staff. */
@Controller()
export class RecordsController {
  constructor(
    private readonly services: Services,
    private readonly clock: PlatformClock,
    private readonly documents: OrderDocuments,
  ) {}

  @Operation('getStaffOrder')
  getStaffOrder({ actor, path }: Call<'getStaffOrder'>): Promise<OperationResult> {
    return this.documents.read(actor, path.id);
  }

  @Operation('listSaleOrders')
  async listSaleOrders({ actor, path, query }: Call<'listSaleOrders'>): Promise<OperationResult> {
    const request = { actor, saleId: path.id, ...query, ...pageQuery(query) };
    const page = await this.services.request('list-sale-orders', request);
    if (!page.ok) return page;
    const rids = page.value.items.filter(({ state }) => state === 'PAID' || state === 'FULFILLED').map(({ id }) => id);
    if (rids.length === 0) return page;
    // Tills find the order to hand over in this list.
    const found = await this.services.request('find-holds', { rids });
    if (isRefusal(found)) return accept({ ...page.value, holdsUnknown: true });
    const items = page.value.items.map((order) => {
      const facts = { lines: order.lines ?? [], hold: found.holds[order.id] };
      return { ...order, hold: withHouseholdHold(facts, found.inReview.includes(order.id)).hold };
    });
    return accept({ ...page.value, items });
  }

  @Operation('getSaleReport')
  getSaleReport({ actor, path }: Call<'getSaleReport'>): Promise<OperationResult> {
    return this.services.request('get-sale-report', { actor, saleId: path.id });
  }

  @Operation('getReconciliation')
  getReconciliation({ path }: Call<'getReconciliation'>): Promise<OperationResult> {
    return this.services.request('reconcile-sale', { saleId: path.id, fix: null });
  }

  @Operation('reconcileSale')
  reconcileSale({ actor, path, body }: Call<'reconcileSale'>): Promise<OperationResult> {
    return this.services.request('reconcile-sale', { saleId: path.id, fix: { actor, reason: body.reason } });
  }

  @Operation('getWithdrawal')
  async getWithdrawal({ actor, path }: Call<'getWithdrawal'>): Promise<OperationResult> {
    const request = { actor, saleId: path.id };
    const progress = await this.services.request('get-withdrawal', request);
    if (!isRefusal(progress) || progress.code !== 'INVALID_TRANSITION') return progress;
    // The order service hears of a withdrawal a moment after promotion has answered.
    const sale = await this.services.request('get-sale', { ...request, nowMs: this.clock.nowOrLocalMs() });
    return sale.ok && sale.value.state === 'WITHDRAWN'
      ? this.services.request('get-withdrawal', { ...request, withdrawn: true })
      : progress;
  }
}
