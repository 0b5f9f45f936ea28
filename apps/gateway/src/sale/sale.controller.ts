import { Controller } from '@nestjs/common';
import { refuse } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { RecentLanes } from '../sale-cache/recent-lanes.js';
import { Sales } from '../sale-cache/sales.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { isRefusal } from '../services.js';
import { viewOf } from './public-sale.js';
import { starting } from './sale-list.controller.js';

/** The greatest age of the remaining units in a response. */
const remainingAgeMaxMs = 1_000;

/** Public data: the clock, the sales and their remaining units. */
@Controller()
export class SaleController {
  constructor(
    private readonly sales: Sales,
    private readonly lanes: RecentLanes,
  ) {}

  @Operation('getTime')
  getTime(): OperationResult {
    const nowMs = this.sales.clock.nowMs();
    return nowMs === null ? starting() : { ok: true, value: { now: isoTime(nowMs) } };
  }

  @Operation('getSale')
  async getSale({ path, query }: Call<'getSale'>): Promise<OperationResult> {
    const document = await this.sales.catalogue.find(path.saleId);
    if (isRefusal(document)) return document;
    const lanes = await this.lanes.of(document, remainingAgeMaxMs);
    const nowMs = this.sales.clock.nowMs();
    if (!lanes || nowMs === null) return refuse('UNAVAILABLE', 'stock-unknown');
    const itemIds = query.itemIds === undefined ? null : new Set(query.itemIds);
    return { ok: true, value: viewOf(document, lanes, nowMs, itemIds) };
  }
}
