import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const statusTest = 'libs/client/src/order/describe-order.spec.ts';
const placesTest = 'test/browser/storefront/order-states.int-spec.ts';

/** The guards of what buyers read about their orders. */
export const orderStatusMutants: readonly Mutant[] = [
  {
    name: 'status-refunding-is-paid',
    guard: 'an order whose money is on the way back is not called paid',
    file: 'libs/client/src/order/order-status.ts',
    find: "if (refund && !refund.isPart) return 'refunded';",
    replace: '',
    test: { path: statusTest, name: 'all money is on its way back' },
  },
  {
    name: 'status-goods-always-prepared',
    guard: 'goods that have left are not said to be prepared',
    file: 'libs/client/src/order/describe-order.ts',
    find: ' && owed > 0',
    replace: '',
    test: { path: statusTest, name: 'the goods have left' },
  },
  {
    name: 'my-orders-asks-who-has-paid',
    guard: 'My orders does not ask a buyer to pay who has paid',
    file: 'apps/storefront/src/pages/order-card.tsx',
    find: 'payment: payment ?? null',
    replace: 'payment: null',
    test: { path: placesTest, name: 'says so in' },
  },
  {
    name: 'pay-page-asks-who-has-paid',
    guard: 'the payment page offers no payment while one is being confirmed',
    file: 'apps/storefront/src/pay/pay.page.tsx',
    find: "isConfirming ? 'confirming' : null",
    replace: 'null',
    test: { path: placesTest, name: 'says so on the payment page' },
  },
  {
    name: 'order-number-wraps-around',
    guard: 'digits that are no order number find no order',
    file: 'libs/contracts/src/order-number.ts',
    find: 'if (value < 0 || value >= base ** endLength) return null;',
    replace: '',
    test: { path: 'libs/contracts/src/order-number.spec.ts', name: 'is not' },
  },
];
