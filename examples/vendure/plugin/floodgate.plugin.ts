import type { ShopOrder } from '@floodgate/client/server';
import { PluginCommonModule, VendurePlugin } from '@vendure/core';
import type { FulfillmentProcess, OrderItemPriceCalculationStrategy, OrderProcess } from '@vendure/core';
import { raw } from 'express';
import { FloodgateController } from './floodgate.controller.js';
import { floodgate, options, startCheckout, type Options } from './floodgate.js';
import { OrderSync } from './order-sync.js';

/** Before the customer is charged, holds their win and checks that the basket still matches it. */
const holdBeforePayment: OrderProcess<never> = {
  async onTransitionStart(_from, to, { order: { customFields, customer, lines, currencyCode } }) {
    if (to !== 'ArrangingPayment') return;
    if (!customFields.floodgateId)
      return !lines.some((line) => line.productVariant.customFields.dropOnly) || 'This item is only sold in a drop';
    const { items, amount } = await startCheckout(customFields.floodgateId, customer!, 300);
    const won = items.map(({ skuId, quantity }) => `${quantity} ${skuId} ${amount.currency}`);
    const basket = lines.map(({ productVariant, quantity }) => `${quantity} ${productVariant.sku} ${currencyCode}`);
    return won.sort().join() === basket.sort().join() || 'Your basket must contain exactly what you won';
  },
};

/** Reporting parcels is optional, but lets Floodgate stop an order that has ended or is on hold. */
const reportBeforeShipping: FulfillmentProcess<never> = {
  async onTransitionStart(from, to, { orders, fulfillment }) {
    const ids = orders.flatMap((order) => order.customFields.floodgateId ?? []);
    if (from !== 'Pending' || to === 'Cancelled' || ids.length === 0) return;
    const parcels = ids.map((orderId) => ({ orderId, trackingNumber: fulfillment.trackingCode || undefined }));
    const { invalid } = await floodgate('moveParcels', { query: { step: 'shipped' }, body: { parcels } });
    return invalid === 0 || "Floodgate hasn't cleared this order for shipping";
  },
};

const withDropPrices = (regular: OrderItemPriceCalculationStrategy): OrderItemPriceCalculationStrategy => ({
  init: (injector) => regular.init?.(injector),
  calculateUnitPrice(ctx, variant, fields, order, quantity) {
    const items: ShopOrder['items'] = JSON.parse(order.customFields?.floodgateItems ?? '[]');
    const item = items.find(({ skuId }) => skuId === variant.sku);
    if (item) return { price: item.price.amount, priceIncludesTax: true };
    return regular.calculateUnitPrice(ctx, variant, fields, order, quantity);
  },
});

@VendurePlugin({
  compatibility: '^3.8.0',
  imports: [PluginCommonModule],
  controllers: [FloodgateController],
  providers: [OrderSync],
  configuration(config) {
    const { apiOptions, customFields, orderOptions, shippingOptions } = config;
    customFields.ProductVariant.push({ name: 'dropOnly', type: 'boolean', defaultValue: false });
    // Without `readonly`, customers could set their own price through the Shop API.
    customFields.Order.push({ name: 'floodgateId', type: 'string', unique: true, readonly: true });
    customFields.Order.push({ name: 'floodgateItems', type: 'text', readonly: true });
    orderOptions.orderItemPriceCalculationStrategy = withDropPrices(orderOptions.orderItemPriceCalculationStrategy);
    orderOptions.process.push(holdBeforePayment);
    shippingOptions.process.push(reportBeforeShipping);
    apiOptions.middleware.push({ route: '/floodgate/events', handler: raw({ type: '*/*' }), beforeListen: true });
    return config;
  },
})
export class FloodgatePlugin {
  static init(given: Options): typeof FloodgatePlugin {
    Object.assign(options, given);
    return FloodgatePlugin;
  }
}

declare module '@vendure/core/dist/entity/custom-entity-fields.js' {
  interface CustomOrderFields extends Partial<Record<'floodgateId' | 'floodgateItems', string>> {}
  interface CustomProductVariantFields extends Record<'dropOnly', boolean> {}
}
