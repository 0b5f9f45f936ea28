import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const path = 'test/integration/fulfilment/sold-orders.int-spec.ts';

/** Mutants of the list of paid orders. */
export const fulfilmentMutants: readonly Mutant[] = [
  {
    name: 'merchants-list-all-orders',
    guard: 'merchants find only the orders of their own sales',
    file: 'apps/fulfilment/src/sold-orders/order-search.ts',
    find: '=> (seesAllSales(actor) ? null : merchantOf(actor))',
    replace: '=> (seesAllSales(actor) ? merchantOf(actor) : null)',
    test: { path, name: 'is filtered by each filter, and by all together' },
  },
  {
    name: 'refunding-orders-are-delivered',
    guard: 'an order whose money is on its way back is not listed as one to deliver',
    file: 'apps/order/src/purchase/order/order.store.ts',
    find: '    await this.announcer.changed(tx, changed);\n',
    replace: '',
    test: { path, name: 'is filtered by each filter, and by all together' },
  },
];
