import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const path = 'apps/order/src/closing/shipment/shipment.int-spec.ts';

const lists = 'test/integration/fulfilment/sold-orders.int-spec.ts';

/** Mutants of the code that lets either a parcel or a refund win, and keeps the parcels of an order apart. */
export const parcelMutants: readonly Mutant[] = [
  {
    name: 'withdrawal-refunds-shipped-order',
    guard: 'a withdrawal looks again which orders are shipped, after it has locked them',
    file: 'apps/order/src/closing/withdrawal/withdraw-orders.ts',
    find: 'rids.filter((rid) => !keeping.has(rid))',
    replace: 'rids',
    test: { path, name: 'a withdrawal refunds no order that is shipped while it runs' },
  },
  {
    name: 'refunded-order-is-shipped',
    guard: 'an order whose money goes back is not shipped',
    file: 'apps/order/src/closing/shipment/shipment.controller.ts',
    find: 'if (!isLive(order))',
    replace: 'if (order.version < 0)',
    test: { path, name: 'an order whose money goes back is not shipped' },
  },
  {
    name: 'preview-ships-orders',
    guard: 'a preview of parcels changes nothing',
    file: 'apps/fulfilment/src/parcel/parcel.controller.ts',
    find: 'if (!isPreview) await this.store',
    replace: 'await this.store',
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
