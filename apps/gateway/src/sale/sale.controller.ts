import { Controller } from '@nestjs/common';
import { refuse, type SaleDocument } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { LaneSnapshot } from '../sale-cache/lane-snapshot.js';
import { RecentLanes } from '../sale-cache/recent-lanes.js';
import { cachedForASecond, RecentResponses, stockAgeMaxMs } from '../sale-cache/recent-responses.js';
import { Sales } from '../sale-cache/sales.js';
import { Operation, type OperationResult, type Call, type writtenByHandler } from '../openapi/operation.decorator.js';
import { preparedJson, sendPrepared, type JsonText } from '../openapi/tagged-response.js';
import { isRefusal } from '../services.js';
import { viewOf } from './public-sale.js';
import { starting } from './sale-list.controller.js';

/** About ten times as long as writing and compressing an item takes, so that a large sale's readers leave time for other requests. */
const reusedMsPerItem = 0.1;

/** Public data: the clock, the sales and their remaining units. */
@Controller()
export class SaleController {
  private readonly responses: RecentResponses;

  constructor(
    private readonly sales: Sales,
    private readonly lanes: RecentLanes,
  ) {
    this.responses = new RecentResponses(
      lanes,
      (document, known) => this.jsonOf(document, known, null),
      ({ items }) => items.length * reusedMsPerItem,
    );
  }

  @Operation('getTime')
  getTime(): OperationResult {
    const nowMs = this.sales.clock.nowMs();
    return nowMs === null ? starting() : { ok: true, value: { now: isoTime(nowMs) } };
  }

  /** The catalogue has only published sales, and the response never depends on the caller, so everybody shares it. */
  @Operation('getSale')
  async getSale(call: Call<'getSale'>): Promise<OperationResult | typeof writtenByHandler> {
    const document = await this.sales.catalogue.find(call.path.saleId);
    if (isRefusal(document)) return document;
    const { itemIds } = call.query;
    if (!itemIds) {
      const whole = await this.responses.of(document);
      return whole.ok ? sendPrepared(call, whole.value) : whole;
    }
    const lanes = await this.lanes.of(document, stockAgeMaxMs);
    const json = lanes && this.jsonOf(document, lanes, new Set(itemIds));
    return json ? sendPrepared(call, preparedJson(json, cachedForASecond)) : refuse('UNAVAILABLE', 'stock-unknown');
  }

  /** There is no ETag, because `asOf` changes every second, and a revalidated copy would keep its old one. */
  private jsonOf(
    document: SaleDocument,
    lanes: readonly LaneSnapshot[],
    itemIds: ReadonlySet<string> | null,
  ): JsonText | null {
    const nowMs = this.sales.clock.nowMs();
    return nowMs === null ? null : { text: JSON.stringify(viewOf(document, lanes, nowMs, itemIds)) };
  }
}
