import { Injectable } from '@nestjs/common';
import {
  accept,
  because,
  isFirstCome,
  merchantOf,
  refuse,
  refuseField,
  refusePrice,
  shopOrderId,
  type ItemQuantity,
  type Money,
  type OrderView,
  type Outcome,
  type Refusal,
  type SaleDocument,
} from '@floodgate/contracts';
import { AttemptCounts } from '../figures/attempt-counts.js';
import { Shops } from '../identity/shops.js';
import { plainAddress } from '../limits/client-address.js';
import { RequestLimits } from '../limits/request-limits.js';
import { withReplayHeader, type DirectCall, type OperationResult } from '../openapi/operation.decorator.js';
import { ReserveItems, type Reserved } from '../reservation/reserve-items.js';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import { isRefusal } from '../services.js';
import { ShopOrderReader } from './shop-order-reader.js';

type PlaceCall = DirectCall<'placeShopOrder'>;

/** Reserves units for a shop's customer exactly as for a buyer, and then waits for the order, so that the shop needs only one call. */
@Injectable()
export class PlaceShopOrder {
  /** Item IDs by SKU. A sale can have thousands of items, and every change to them makes a new array. */
  private readonly itemIds = new WeakMap<SaleDocument['items'], ReadonlyMap<string, string>>();

  constructor(
    private readonly catalogue: SaleCatalogue,
    private readonly shops: Shops,
    private readonly limits: RequestLimits,
    private readonly reserveItems: ReserveItems,
    private readonly attempts: AttemptCounts,
    private readonly reader: ShopOrderReader,
  ) {}

  /** @param reserved called as soon as Redis holds the units */
  async place(call: PlaceCall, reserved?: () => void): Promise<OperationResult> {
    const { actor, path, body } = call;
    const { orderNumber } = path;
    const merchantId = merchantOf(actor);
    const document = this.catalogue.get(body.saleId) ?? (await this.catalogue.find(body.saleId));
    if (isRefusal(document)) return document;
    if (document.merchantId !== merchantId) return refuse('SALE_NOT_FOUND', 'sale-not-found');
    if (!isFirstCome(document)) return refuseField('/saleId', 'sale-not-first-come');

    const taken = await this.reserve(document, call);
    this.attempts.count(document.saleId, taken.ok ? null : taken);
    if (!taken.ok) return inShopTerms(taken, orderNumber);
    reserved?.();

    const { rid } = taken.value.attempt;
    const isRepeat = taken.value.result.word === 'replayed';
    const order = await this.reader.whenStored({ merchantId, orderNumber }, rid, isRepeat);
    if (!order) return notStored(orderNumber, rid);
    if (order.id !== rid) return numberReused();
    return order.state === 'RELEASED' ? refusalOfEnded(order, body.maxTotal) : withReplayHeader(order, isRepeat);
  }

  private async reserve(document: SaleDocument, { path, body, request }: PlaceCall): Promise<Outcome<Reserved>> {
    // The shop has given up, and would not learn that it holds units.
    if (request.socket.writable === false) return refuseField('', 'request-timed-out');
    const items = this.itemsOf(document, body.items);
    if (!items.ok) return items;
    const accountId = body.customer.id;
    const address = plainAddress(body.customer.ip);
    const [shop = document.merchantId] = this.shops.sharingCustomersWith(document.merchantId);
    return this.reserveItems.take(document, {
      rid: () => shopOrderId(document.saleId, document.ridSecret, accountId, path.orderNumber),
      accountId,
      address: () => address,
      entrance: { way: 'shop' },
      items: items.value,
      maxTotal: body.maxTotal,
      shopOrderNumber: path.orderNumber,
      limited: this.limits.countCustomer(shop, accountId, address),
      // A request that waited too long gets this far only if it may be a repeat, which must not be refused.
      waitedMs: request.waitedMs === Infinity ? 0 : request.waitedMs,
    });
  }

  /** A cart may list a SKU on several lines, which count together. */
  private itemsOf({ items }: SaleDocument, lines: PlaceCall['body']['items']): Outcome<ItemQuantity[]> {
    const bySku = this.itemIds.getOrInsertComputed(
      items,
      () => new Map(items.map(({ skuId, itemId }) => [skuId, itemId])),
    );
    const quantities = new Map<string, number>();
    for (const [index, { skuId, quantity }] of lines.entries()) {
      const itemId = bySku.get(skuId);
      if (itemId === undefined) return refuse('ITEM_NOT_FOUND', because('sku-not-in-sale', { skuId }), { skuId });
      const total = (quantities.get(itemId) ?? 0) + quantity;
      if (total > quantityMax)
        return refuseField(
          `/items/${index}/quantity`,
          because('integer-needed', { min: 1, max: quantityMax, orNull: false }),
        );
      quantities.set(itemId, total);
    }
    return accept([...quantities].map(([itemId, quantity]) => ({ itemId, quantity })));
  }
}

/** The most units of one item in an order. */
const quantityMax = 100;

const numberReused = (): Refusal => refuse('IDEMPOTENCY_KEY_REUSED', 'order-number-reused');

const notStored = (orderNumber: string, reservationId: unknown): Refusal =>
  refuse('OUTCOME_UNKNOWN', 'shop-order-not-stored', {
    reservationId,
    statusUrl: `/v1/admin/shop-orders/${encodeURIComponent(orderNumber)}`,
  });

/** Rewords the refusals that would point a shop to a buyer's idempotency key or status URL. */
function inShopTerms(refusal: Refusal, orderNumber: string): Refusal {
  if (refusal.code === 'IDEMPOTENCY_KEY_REUSED') return numberReused();
  return refusal.code === 'OUTCOME_UNKNOWN' ? notStored(orderNumber, refusal.extra?.['reservationId']) : refusal;
}

function refusalOfEnded({ cause, amount }: OrderView, maxTotal: Money | undefined): Refusal {
  if (cause === 'price-changed' && maxTotal && amount.amount > maxTotal.amount)
    return refusePrice(amount.amount, maxTotal.amount, amount.currency);
  return refuse('INVALID_TRANSITION', 'shop-order-ended', { state: 'RELEASED' });
}
