import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const path = 'apps/order/src/delivery/shipment/shipment.int-spec.ts';

const lists = 'test/integration/fulfilment/sold-orders.int-spec.ts';
const toShip = 'test/integration/fulfilment/goods-to-ship.int-spec.ts';

/** Mutants of the code that lets either a parcel or a refund win, and keeps the parcels of an order apart. */
export const parcelMutants: readonly Mutant[] = [
  {
    name: 'withdrawal-refunds-shipped-order',
    guard: 'a withdrawal looks again which orders are shipped, after it has locked them',
    file: 'apps/order/src/payment/closing/withdrawal/withdraw-orders.ts',
    find: 'rids.filter((rid) => !keeping.has(rid))',
    replace: 'rids',
    test: { path, name: 'a withdrawal refunds no order that is shipped while it runs' },
  },
  {
    name: 'refunded-order-is-shipped',
    guard: 'an order whose money goes back is not shipped',
    file: 'apps/order/src/delivery/shipment/shipment.controller.ts',
    find: 'if (!isLive(order))',
    replace: 'if (order.version < 0)',
    test: { path, name: 'an order whose money goes back is not shipped' },
  },
  {
    name: 'preview-ships-orders',
    guard: 'a preview of parcels changes nothing',
    file: 'apps/fulfilment/src/parcel/parcel.controller.ts',
    find: 'if (ask.isPreview)',
    replace: 'if (attempt < 0)',
    test: { path: lists, name: 'an order can have several parcels, and is delivered with the last one' },
  },
  {
    name: 'first-parcel-ends-delivery',
    guard: 'an order is delivered when its last parcel is',
    file: 'apps/fulfilment/src/parcel/parcel.steps.ts',
    find: ".every(({ state }) => state === 'delivered')",
    replace: ".some(({ state }) => state === 'delivered')",
    test: {
      path: 'apps/fulfilment/src/parcel/parcel.steps.spec.ts',
      name: 'are shipped with the first, and delivered with the last',
    },
  },
  {
    name: 'codes-hide-goods',
    guard: 'an order that has its codes is to ship while it owes goods',
    file: 'apps/fulfilment/src/sold-orders/sold-order.store.ts',
    find: 'return toShipSql;',
    replace: 'return toShipSql.slice(0, 1);',
    test: { path: toShip, name: 'goods are to ship while they are owed' },
  },
  {
    name: 'further-parcel-after-refund',
    guard: 'the order service judges every parcel that leaves',
    file: 'apps/fulfilment/src/parcel/parcel.controller.ts',
    find: 'this.doubts.announce(wanted.leaving)',
    replace: 'this.doubts.announce(new Map(firstShipped(orders, wanted).map((rid) => [rid, 1])))',
    test: { path: toShip, name: 'two requests ship an order at once' },
  },
  {
    name: 'parcel-without-address',
    guard: 'an order without an address can be held back',
    file: 'apps/fulfilment/src/parcel/move-orders.ts',
    find: 'lacksAddress && needsAddress',
    replace: 'lacksAddress && needsAddress && nowMs < 0',
    test: { path: toShip, name: 'an order without an address is named or held back' },
  },
  {
    name: 'waiting-orders-of-others',
    guard: 'merchants find only their own waiting orders',
    file: 'apps/order/src/records/documents/sold-orders.controller.ts',
    find: 'OR s.merchant_id = $1',
    replace: 'OR true',
    test: { path: toShip, name: 'orders that wait for their pickup are listed' },
  },
  {
    name: 'own-file-changes-parcels',
    guard: 'the cells of our own file change no parcel',
    file: 'apps/fulfilment/src/parcel/parcel-cell.ts',
    find: 'isOwn ? knownNumbers :',
    replace: 'isOwn ? partsOf(own.trackingNumber) :',
    test: {
      path: 'apps/fulfilment/src/parcel/parcel.steps.spec.ts',
      name: 'do not change when their own cells are uploaded',
    },
  },
  {
    name: 'exports-ignore-openings',
    guard: 'exports leave the order service to the buyers while a sale opens',
    file: 'apps/fulfilment/src/export/openings.ts',
    find: 'if (await this.isNear())',
    replace: 'if (startedMs < 0)',
    test: {
      path: 'apps/fulfilment/src/recipient/recipient.int-spec.ts',
      name: 'is noted together with the opening of the sale, during which exports rest',
    },
  },
];
