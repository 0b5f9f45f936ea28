import { Controller } from '@nestjs/common';
import {
  containsAddress,
  refuse,
  refuseField,
  type Actor,
  type Refusal,
  type SaleDocument,
} from '@floodgate/contracts';
import QuickLRU from 'quick-lru';
import { cachedFor, neverCached } from '../http/caching.js';
import { Sales } from '../sale-cache/sales.js';
import { Audiences } from '../admission/audience/audiences.js';
import { sendTagged, tagged, type Tagged } from '../openapi/tagged-response.js';
import { Operation, type OperationResult, type Call, type writtenByHandler } from '../openapi/operation.decorator.js';
import { pageQuery } from '../openapi/page-query.js';
import { isRefusal } from '../services.js';
import { listedSale } from './public-sale.js';
import { SaleList, type PageRequest } from './sale-list.js';
import { SaleSearch } from './sale-search.js';

/** Everybody reads the list in the opening minute, so callers share a response for this long, unless a sale changes. */
const reusedMs = 200;
/** Callers can invent parameters. quick-lru keeps up to twice as many responses. */
const responsesMax = 500;
/** Short, because a pause must be visible within a second. A member of an audience gets another list. */
const publicList = { ...cachedFor(1), vary: 'accept-encoding, authorization' };

/** The public list of sales. */
@Controller()
export class SaleListController {
  private readonly responses = new QuickLRU<string, Tagged & { untilMs: number }>({ maxSize: responsesMax });
  private revision = -1;

  constructor(
    private readonly sales: Sales,
    private readonly list: SaleList,
    private readonly search: SaleSearch,
    private readonly audiences: Audiences,
  ) {}

  @Operation('listSales')
  async listSales(call: Call<'listSales'>): Promise<OperationResult | typeof writtenByHandler> {
    const { query, actor } = call;
    if (this.sales.clock.nowMs() === null || !this.sales.catalogue.isLoaded) return starting();
    const merchantId = query.merchantId ?? null;
    if (merchantId !== null && containsAddress(merchantId)) return needsPublicId();
    const found = query.q === undefined ? null : await this.search.find(query.q, merchantId);
    if (found && isRefusal(found)) return found;
    const activityId = query.activityId ?? null;
    const own = this.ownSales(actor);
    const request = { merchantId, activityId, found, own, ...pageQuery(query) };
    const response = own.size > 0 ? this.responseTo(request) : this.sharedResponse(request, query.q ?? null);
    if (isRefusal(response)) return response;
    return sendTagged(call, response, own.size > 0 ? neverCached : publicList);
  }

  private ownSales({ accountId, shopMerchantIds }: Actor): ReadonlySet<SaleDocument> {
    if (accountId === '') return nothing;
    const reached = this.sales.catalogue
      .withAudience()
      .filter(({ merchantId }) => shopMerchantIds?.includes(merchantId) ?? true);
    return new Set(reached.filter((sale) => this.audiences.has(sale, accountId)));
  }

  private sharedResponse(request: PageRequest, words: unknown): Tagged | Refusal {
    const { revision } = this.sales.catalogue;
    if (revision !== this.revision) this.responses.clear();
    this.revision = revision;
    const key = JSON.stringify([request.merchantId, request.activityId, request.limit, request.cursor, words]);
    const known = this.responses.get(key);
    if (known && performance.now() < known.untilMs) return known;
    const response = this.responseTo(request);
    if (!isRefusal(response)) this.responses.set(key, { ...response, untilMs: performance.now() + reusedMs });
    return response;
  }

  private responseTo(request: PageRequest): Tagged | Refusal {
    const nowMs = this.sales.clock.nowMs()!;
    const page = this.list.page(request, nowMs);
    if (!page) return refuseField('/query/cursor', 'cursor-of-other-list');
    const shown = (document: SaleDocument) =>
      listedSale(document, this.sales.saleCache.lanesOf(document.saleId), nowMs);
    return tagged({
      items: page.sales.map(shown),
      nextCursor: page.nextCursor,
      nextOpening: page.next && shown(page.next),
    });
  }
}

const nothing: ReadonlySet<SaleDocument> = new Set();
/** Every address gets this answer, so that nobody learns whether it is a merchant's. */
export const needsPublicId = (): Refusal => refuseField('/query/merchantId', 'public-merchant-id-needed');
export const starting = (): Refusal => refuse('UNAVAILABLE', 'platform-starting');
