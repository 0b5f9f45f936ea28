import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const start = 'apps/order/src/payment/start';
const notify = 'apps/notification/src/notify-buyer';

/** Who may start a payment, and which emails ask for one. */
export const checkoutMutants: readonly Mutant[] = [
  {
    name: 'shop-sale-paid-through-floodgate',
    guard: 'a shop with its own checkout is the only one to take the money',
    file: `${start}/start-checks.ts`,
    find: "if (payment === 'shop')",
    replace: "if (payment === 'shop' && !requested.rid)",
    test: { path: `${start}/start-payment.int-spec.ts`, name: 'whose shop takes the payment' },
  },
  {
    name: 'payment-without-address',
    guard: 'nobody pays for goods that cannot be shipped',
    file: 'apps/gateway/src/order/payments.service.ts',
    find: 'return !stored.hasRecipient &&',
    replace: 'return stored.hasRecipient &&',
    test: { path: 'test/integration/order-link.int-spec.ts', name: 'only once the order has the address' },
  },
  {
    name: 'ended-order-is-asked-to-pay',
    guard: 'no email asks for payment after its order has ended',
    file: `${notify}/deadline-mailer.ts`,
    find: 'isAhead && Date.now() - updatedAtMs < freshMs',
    replace: 'isAhead && Date.now() - updatedAtMs > freshMs',
    test: { path: `${notify}/deadline-mailer.int-spec.ts`, name: 'is dropped if the order' },
  },
  {
    name: 'email-backlog-blocks-other-sales',
    guard: "one merchant's backlog can't use up the time that another's buyers have to pay",
    file: 'apps/notification/src/delivery/buyer-message.store.ts',
    find: 'OVER (PARTITION BY sale_id ORDER BY created_at)',
    replace: 'OVER (ORDER BY created_at)',
    test: { path: `${notify}/backlog.int-spec.ts`, name: 'wait behind another' },
  },
];
