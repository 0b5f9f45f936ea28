import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const payment = 'apps/order/src/payment';
const follower = 'apps/storefront/src/pay/payment-follower.ts';
const followerTest = 'apps/storefront/src/pay/payment-follower.spec.ts';
const pageTest = `${payment}/page/payment-page.int-spec.ts`;
const checkTest = `${payment}/preflight/provider-check.int-spec.ts`;

/** The payment page, the descriptions of payments, and the check of a provider's credentials. */
export const checkoutMutants: readonly Mutant[] = [
  {
    name: 'pay-page-no-referrer',
    guard: "WeChat Pay sees the origin of the payment page, because it refuses a phone's browser without one",
    file: 'apps/storefront/src/pay/pay.page.tsx',
    find: "content: 'strict-origin'",
    replace: "content: ''",
    test: { path: 'test/browser/storefront.e2e-spec.ts', name: 'tells the provider its origin, and nothing more' },
  },
  {
    name: 'pay-page-late-answer',
    guard: 'a late answer does not replace a newer one on the payment page',
    file: follower,
    find: 'this.isPaid || (number !== this.newest && !saysPaid)',
    replace: 'this.isPaid',
    test: { path: followerTest, name: 'keeps the QR code, whenever the answer about the earlier payment arrives' },
  },
  {
    name: 'pay-page-forgets-paid',
    guard: 'no answer replaces "paid" on the payment page',
    file: follower,
    find: 'this.isPaid || (number',
    replace: '(number',
    test: { path: followerTest, name: 'says that the order is paid, whichever answer comes last' },
  },
  {
    name: 'pay-page-keeps-closed-code',
    guard: 'the payment page shows no QR code of a replaced payment',
    file: follower,
    find: 'isOpen && before?.paymentId === page.paymentId',
    replace: 'isOpen && before',
    test: { path: followerTest, name: 'follows a payment that another device has started' },
  },
  {
    name: 'pay-page-ignores-order',
    guard: 'the page of a replaced payment says that the order is paid',
    file: `${payment}/page/payment-page.ts`,
    find: 'if (isSold(orderState))',
    replace: "if (isSold(orderState) && orderState !== 'PAID')",
    test: { path: pageTest, name: 'of a replaced payment leads to the new one' },
  },
  {
    name: 'payment-without-description',
    guard: 'providers get shop and goods with each call about a payment',
    file: `${payment}/books/payment.store.ts`,
    find: '({ ...byId.get(row.paymentId)!, ...row })',
    replace: '({ ...byId.get(row.paymentId)!, description: null })',
    test: { path: pageTest, name: 'names shop and goods, and is the same in every call' },
  },
  {
    name: 'provider-check-of-other-keys',
    guard: "a provider's check counts only for the credentials that were checked",
    file: `${payment}/preflight/provider-check.store.ts`,
    find: 'AND c.credentials_hash = w.hash',
    replace: '',
    test: { path: checkTest, name: 'counts only for the credentials that were checked' },
  },
  {
    name: 'provider-check-missing-unsaid',
    guard: 'the checks before a sale warn about a provider that was never checked',
    file: 'apps/promotion/src/sale/preflight/provider-checks.ts',
    find: "result !== 'ok')",
    replace: "result === 'failed')",
    test: {
      path: 'apps/promotion/src/sale/preflight/provider-checks.spec.ts',
      name: 'are a warning with the command, and the sale can be armed',
    },
  },
  {
    name: 'bundle-for-earlier-release',
    guard: 'an instance that has not said that it takes bundles gets each request alone',
    file: 'libs/platform/src/messaging/request/request.client.ts',
    find: 'takesBundles: reply.takesBundles === true',
    replace: 'takesBundles: true',
    test: {
      path: 'libs/platform/src/messaging/request/request.int-spec.ts',
      name: 'one by one to an instance of an earlier release',
    },
  },
  {
    name: 'repeated-start-counts-as-first',
    guard: 'only the request that made a payment gets its answer as the first one',
    file: 'apps/order/src/payment/start/payment.claims.ts',
    find: 'started && makers.has(start)',
    replace: 'started',
    test: {
      path: 'apps/order/src/payment/start/start-payment.int-spec.ts',
      name: 'and the first answer for the same key',
    },
  },
];
