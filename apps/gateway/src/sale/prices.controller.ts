import { Controller } from '@nestjs/common';
import {
  containsAddress,
  isRaffle,
  isRehearsal,
  publicMerchantIdOf,
  skuSchema,
  type Refusal,
  type SaleDocument,
  type Schema,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { cachedUntilChange } from '../http/caching.js';
import { Sales } from '../sale-cache/sales.js';
import { publicState } from '../sale-cache/sale-window.js';
import { sendTagged, tagged } from '../openapi/tagged-response.js';
import { Operation, type Call, type writtenByHandler } from '../openapi/operation.decorator.js';
import { isGone, isOffered, nextChangeMs, pricesOf, type Item, type Supply } from './item-supply.js';
import { needsPublicId, starting } from './sale-list.controller.js';

/** An item in a sale that has not ended. */
type Listing = Supply & { item: Item };

/** The items by SKU, searched once for each version of a sale. */
const bySku = new WeakMap<SaleDocument, ReadonlyMap<string, Item>>();

/** Tells a shop's product pages what its products cost now, and in their next sale. */
@Controller()
export class PricesController {
  constructor(private readonly sales: Sales) {}

  @Operation('getPrices')
  getPrices(call: Call<'getPrices'>): Refusal | typeof writtenByHandler {
    const { catalogue, clock, saleCache } = this.sales;
    const nowMs = clock.nowMs();
    if (nowMs === null || !catalogue.isLoaded) return starting();
    const { merchantId, skuIds } = call.query;
    if (containsAddress(merchantId)) return needsPublicId();
    const running = [...catalogue.all()]
      .filter((sale) => publicMerchantIdOf(sale) === merchantId && !sale.audience && !isRaffle(sale))
      .filter(({ saleId }) => !isRehearsal(saleId))
      .map((document) => ({ document, lanes: saleCache.lanesOf(document.saleId), nowMs }))
      .filter(({ document, lanes }) => ['APPROVED', 'ARMED', 'OPEN'].includes(publicState(document, lanes, nowMs)));
    const listings = skuIds.map((skuId) => listingsOf(skuSchema.parse(skuId), running));
    const items = skuIds.map((skuId, at) => ({ skuId, ...this.priceOf(listings[at]!) }));
    const listed = listings.flat().map(({ document }) => document);
    return sendTagged(call, tagged({ items }), cachedUntilChange(nextChangeMs(listed, nowMs) - nowMs));
  }

  /** The lowest price counts if several sales sell the product at once. */
  private priceOf(listings: readonly Listing[]): Omit<Schema<'Price'>, 'skuId'> {
    const byPrice = listings.toSorted((one, other) => one.item.price - other.item.price);
    const open = byPrice.filter(({ document }) => this.sales.sellsForSure(document));
    const best = open.find(({ document, item }) => this.sales.hasUnits(document, item.itemId));
    const [next] = byPrice
      .filter(({ document, nowMs }) => nowMs < document.opensAtMs)
      .toSorted((one, other) => one.document.opensAtMs - other.document.opensAtMs);
    return {
      offer: best ? { ...termsOf(best), until: isoTime(best.document.closesAtMs) } : null,
      soldOut: open.length > 0 && open.every((listing) => isGone(listing.item, listing)),
      next: next ? { ...termsOf(next), opensAt: isoTime(next.document.opensAtMs) } : null,
    };
  }
}

const listingsOf = (skuId: string, sales: readonly Supply[]): Listing[] =>
  sales.flatMap((sale) => {
    const item = itemsOf(sale.document).get(skuId);
    return item && isOffered(item, sale.document) ? [{ ...sale, item }] : [];
  });

const termsOf = ({ document, item }: Listing) => ({
  saleId: document.saleId,
  itemId: item.itemId,
  ...pricesOf(item, document),
});

function itemsOf(sale: SaleDocument): ReadonlyMap<string, Item> {
  return bySku.getOrInsertComputed(sale, () => new Map(sale.items.map((item) => [item.skuId, item])));
}
