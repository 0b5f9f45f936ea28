import {
  refuse,
  refusePrice,
  refuseProductLimit,
  refuseUnpaid,
  type Refusal,
  type RequestOf,
} from '@floodgate/contracts';
import type { Database } from '@floodgate/platform';
import type { BrokenLimit, Hoarding } from '../../purchase/steps/purchase-limits.js';
import { BuyerLimits } from '../buyer-limits.js';
import { readOffer, servedUntilMs, type Offer, type QueueSale } from '../state/queue-sales.js';

export type EntryRequest = RequestOf<'put-queue-entries'>['entries'][number];

/** Checks requests against the sale's items, limits and prices. It reads those before the queue is locked, to keep that lock short. */
export class RequestChecks {
  private constructor(
    private readonly sale: QueueSale,
    readonly offer: Offer,
    private readonly limits: BuyerLimits,
    private readonly nowMs: number,
  ) {}

  static async load(database: Database, sale: QueueSale, requests: readonly EntryRequest[]): Promise<RequestChecks> {
    const offer = await readOffer(database, sale, requests);
    const nowMs = sale.copy?.readAtMs ?? Date.now();
    const limits = new BuyerLimits(sale, offer.limits);
    if (nowMs >= sale.opensAtMs) await limits.load(database, requests);
    return new RequestChecks(sale, offer, limits, nowMs);
  }

  refusalOf(request: EntryRequest, hoarding: Hoarding): Refusal | null {
    const { sale, offer } = this;
    const { items, maxTotal = Infinity } = request;
    if (this.nowMs >= servedUntilMs(sale)) return saleEnded();
    const unknown = items.find(({ itemId }) => !offer.itemOf(itemId));
    if (unknown) return refuse('ITEM_NOT_FOUND', 'item-not-in-sale', { itemId: unknown.itemId });
    const pulled = items.find(({ itemId }) => offer.itemOf(itemId)!.isPulled);
    if (pulled) return refuse('ITEM_NOT_FOUND', 'item-pulled', { itemId: pulled.itemId });
    const broken = this.limits.brokenBy(request, hoarding);
    if (broken) return refuseLimit(broken);
    const total = offer.totalOf(items);
    return total > maxTotal ? refusePrice(total, maxTotal, sale.currency) : null;
  }

  /** For a buyer who has neither an entry nor a rank. */
  refusalOfNewcomer(request: EntryRequest): Refusal | null {
    if (this.nowMs >= this.sale.closesAtMs) return saleEnded();
    return this.refusalOf(request, 'unpaid') ?? (request.isVerified ? null : unverified());
  }
}

export const saleEnded = (): Refusal => refuse('SALE_ENDED', 'sale-ended');
export const unverified = (): Refusal => refuse('CHALLENGE_FAILED', 'solution-needed');

function refuseLimit({ scope, limit, itemId }: BrokenLimit): Refusal {
  if (scope === 'unpaid') return refuseUnpaid(limit);
  if (scope === 'product') return refuseProductLimit(limit, itemId);
  return refuse('LIMIT_REACHED', 'limit-reached', { limit, scope });
}
