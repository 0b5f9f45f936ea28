import { Controller } from '@nestjs/common';
import { refuse, type SaleDocument } from '@floodgate/contracts';
import { RecentLanes } from '../board/recent-lanes.js';
import { Sales } from '../board/sales.js';
import { Newcomers } from '../entry/waiting-line/newcomers.js';
import { sendTagged, tagged, type Tagged } from '../openapi/tagged-answer.js';
import { Operation, type Answer, type Call, type writtenByHandler } from '../openapi/operation.decorator.js';
import { isRefusal } from '../services.js';
import { LookPace } from './look-pace.js';
import { descriptionOf, saleStockOf } from './public-sale.js';

/**
 * An answer is reused for this long, because many pages request it at the same moment, and writing it takes
 * milliseconds for 5,000 items.
 */
const stockReusedMs = 100;
/** With the time of reuse, the stock in an answer is at most a second old. */
const stockAgeMaxMs = 1_000 - stockReusedMs;

/**
 * Serves a sale in two parts. Caches keep the description, so most requests are only for the stock, which is a few
 * numbers.
 */
@Controller()
export class SalePartsController {
  private readonly descriptions = new WeakMap<SaleDocument, Tagged & { revision: string }>();
  private readonly stocks = new WeakMap<SaleDocument, Tagged & { untilMs: number }>();

  constructor(
    private readonly sales: Sales,
    private readonly lanes: RecentLanes,
    private readonly newcomers: Newcomers,
    private readonly pace: LookPace,
  ) {}

  @Operation('getSaleDescription')
  async getSaleDescription(call: Call<'getSaleDescription'>): Promise<Answer | typeof writtenByHandler> {
    const document = await this.sales.catalogue.find(call.path.saleId);
    if (isRefusal(document)) return document;
    const description = this.describe(document);
    const wanted = call.query.revision ?? description.revision;
    // After a failure of the platform, caches may still show what was on offer. This gateway may not know the wanted revision yet.
    const cached = 'public, max-age=60, stale-while-revalidate=600, stale-if-error=86400';
    return sendTagged(call, description, { 'cache-control': wanted === description.revision ? cached : 'no-store' });
  }

  /** The revision is a digest of the description. */
  private describe(document: SaleDocument): Tagged & { revision: string } {
    const known = this.descriptions.get(document);
    if (known) return known;
    const content = descriptionOf(document);
    const revision = tagged(content).etag.slice(3, -1);
    const description = { ...tagged({ ...content, revision }), revision };
    this.descriptions.set(document, description);
    return description;
  }

  @Operation('getSaleStock')
  async getSaleStock(call: Call<'getSaleStock'>): Promise<Answer | typeof writtenByHandler> {
    const document = await this.sales.catalogue.find(call.path.saleId);
    if (isRefusal(document)) return document;
    const itemIds = call.query.itemIds === undefined ? null : new Set(call.query.itemIds);
    const stock = await this.stockOf(document, itemIds, this.pace.looked());
    return stock === null
      ? refuse('UNAVAILABLE', 'stock-unknown')
      : sendTagged(call, stock, { 'cache-control': 'public, max-age=1' });
  }

  private async stockOf(
    document: SaleDocument,
    itemIds: ReadonlySet<string> | null,
    lookAgainMs: number,
  ): Promise<Tagged | null> {
    const known = itemIds ? undefined : this.stocks.get(document);
    if (known && performance.now() < known.untilMs) return known;
    const lanes = await this.lanes.of(document, stockAgeMaxMs);
    const nowMs = this.sales.clock.nowMs();
    if (!lanes || nowMs === null) return null;
    const newcomersWaitMs = this.newcomers.waitMsOf(document.saleId);
    const { revision } = this.describe(document);
    const shown = saleStockOf(document, lanes, nowMs, itemIds);
    const stock = tagged({ ...shown, revision, newcomersWaitMs, lookAgainMs });
    if (!itemIds) this.stocks.set(document, { ...stock, untilMs: performance.now() + stockReusedMs });
    return stock;
  }
}
