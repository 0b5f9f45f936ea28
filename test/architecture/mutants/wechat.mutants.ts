import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

/** Mutants of WeChat Pay, and of refunds that a provider refuses. */
export const wechatMutants: readonly Mutant[] = [
  {
    name: 'wechat-bill-hash-of-text',
    guard: "the hash of WeChat Pay's bill covers its bytes",
    file: 'libs/payment-providers/src/wechat-pay/wechat-pay.client.ts',
    find: "hash('sha1', bytes)",
    replace: "hash('sha1', text)",
    test: {
      path: 'apps/order/src/payment/provider/wechat-pay.provider.int-spec.ts',
      name: 'reads a bill that begins with a byte-order mark',
    },
  },
  {
    name: 'wechat-comparison-before-bill',
    guard: "the daily comparison waits for WeChat Pay's bill",
    file: 'apps/order/src/payment/settlement/settlement.days.ts',
    find: 'comparedFromHour = 3',
    replace: 'comparedFromHour = 1',
    test: { path: 'apps/order/src/payment/settlement/settlement.days.spec.ts', name: 'compares a day only when' },
  },
  {
    name: 'wechat-late-bill-skipped',
    guard: 'a late bill is read later, not skipped',
    file: 'libs/payment-providers/src/wechat-pay/wechat-pay.bills.ts',
    find: "error.code === 'NO_STATEMENT_EXIST'",
    replace: "error.code.includes('STATEMENT')",
    test: {
      path: 'apps/order/src/payment/provider/wechat-pay.provider.int-spec.ts',
      name: 'fails if a bill is late',
    },
  },
  {
    name: 'wechat-pending-refund-ignored',
    guard: 'a refund that is under way in the bill is read again at WeChat Pay',
    file: 'libs/payment-providers/src/wechat-pay/wechat-pay.provider.ts',
    find: 'this.bills.succeededSince(lines)',
    replace: 'this.bills.succeededSince([])',
    test: {
      path: 'apps/order/src/payment/provider/wechat-pay.provider.int-spec.ts',
      name: 'ends the order without a notice',
    },
  },
  {
    name: 'wechat-slow-refund-forgotten',
    guard: 'a refund in the dashboard is found also if it takes days',
    file: 'libs/payment-providers/src/wechat-pay/wechat-pay.provider.ts',
    find: 'fromMs - refundMaxMs',
    replace: 'fromMs',
    test: {
      path: 'apps/order/src/payment/provider/wechat-pay.provider.int-spec.ts',
      name: 'that takes days ends the order in a later comparison',
    },
  },
  {
    name: 'wechat-dashboard-notice-refused',
    guard: "the notice of a refund in the merchant's dashboard is read",
    file: 'libs/payment-providers/src/wechat-pay/wechat-pay.notices.ts',
    find: "if (text.startsWith('<')) return this.ofDashboard(text);",
    replace: '',
    test: {
      path: 'libs/payment-providers/src/wechat-pay/wechat-pay.notices.spec.ts',
      name: 'report the amount of WeChat Pay',
    },
  },
  {
    name: 'wechat-final-refusal-repeated',
    guard: 'a refund that WeChat Pay will never make goes to staff at once',
    file: 'libs/payment-providers/src/wechat-pay/wechat-pay.refunds.ts',
    find: '!Object.hasOwn(finalRefusals, error.code)',
    replace: "error.code !== ''",
    test: {
      path: 'apps/order/src/payment/provider/wechat-pay.provider.int-spec.ts',
      name: 'goes to staff at once after the final refusal',
    },
  },
  {
    name: 'wechat-failing-refunds-unlimited',
    guard: 'at most six requests for refunds fail in a second',
    file: 'libs/payment-providers/src/wechat-pay/failure-limit.ts',
    find: 'if (isRefused) setTimeout',
    replace: 'if (!isRefused) setTimeout',
    test: {
      path: 'libs/payment-providers/src/wechat-pay/failure-limit.spec.ts',
      name: 'refused calls in two seconds',
    },
  },
  {
    name: 'refused-refund-repeated-for-ever',
    guard: 'a refund goes to staff after many refusals',
    file: 'apps/order/src/payment/books/refund.store.ts',
    find: 'SET refusals = refusals + 1',
    replace: 'SET refusals = refusals',
    test: {
      path: 'apps/order/src/payment/provider/wechat-pay.provider.int-spec.ts',
      name: 'goes to staff after many refusals, and their retry',
    },
  },
  {
    name: 'outage-counts-as-refusal',
    guard: 'an outage hands no refund to staff',
    file: 'apps/order/src/payment/refund/refund.worker.ts',
    find: 'error instanceof WalletRefusal || error instanceof StripeRefusal',
    replace: 'error instanceof Error',
    test: {
      path: 'apps/order/src/payment/provider/wechat-pay.provider.int-spec.ts',
      name: 'but not after outages',
    },
  },
  {
    name: 'wechat-login-in-a-circle',
    guard: 'a buyer is sent to the login of WeChat at most twice',
    file: 'libs/payment-providers/src/wechat-pay/wechat-login.ts',
    find: 'this.repeated.set(paymentId, true);',
    replace: '',
    test: {
      path: 'apps/order/src/payment/provider/wechat-pay.provider.int-spec.ts',
      name: 'is repeated once after a spent code',
    },
  },
  {
    name: 'wechat-wrong-secret-as-spent-code',
    guard: 'a wrong secret is reported, not taken for a spent code',
    file: 'libs/payment-providers/src/wechat-pay/wechat-login.ts',
    find: 'spentCodes.has(errcode) || passingErrors.has(errcode)',
    replace: 'errcode !== 0',
    test: {
      path: 'apps/order/src/payment/provider/wechat-pay.provider.int-spec.ts',
      name: 'is not repeated if the secret is wrong',
    },
  },
  {
    name: 'wechat-unreadable-amount-as-zero',
    guard: 'an unreadable amount in a bill is an error',
    file: 'libs/payment-providers/src/wechat-pay/wechat-pay.bill.ts',
    find: 'fenOf(isRefund ? returned : total)',
    replace: 'fenOf(isRefund ? returned : total) ?? 0',
    test: {
      path: 'libs/payment-providers/src/wechat-pay/wechat-pay.bill.spec.ts',
      name: 'does not take an unreadable amount for 0',
    },
  },
  {
    name: 'wechat-old-trade-not-repeatable',
    guard: 'a trade that an earlier release began can be repeated',
    file: 'libs/payment-providers/src/wechat-pay/wechat-pay.provider.ts',
    find: 'otherData.has(error.code)',
    replace: "error.code === ''",
    test: {
      path: 'apps/order/src/payment/provider/wechat-pay.provider.int-spec.ts',
      name: 'that an earlier release began',
    },
  },
];
