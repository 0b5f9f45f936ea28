import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const folder = 'libs/payment-providers/src/alipay';
const wallet = 'libs/payment-providers/src/wallet';
const ofClient = (name: string) => ({ path: `${folder}/alipay.client.spec.ts`, name });
const ofNotices = (name: string) => ({ path: `${folder}/alipay.notices.spec.ts`, name });
const ofProvider = (name: string) => ({ path: 'apps/order/src/payment/provider/alipay.provider.int-spec.ts', name });

/** Mutants of the provider Alipay. */
export const alipayMutants: readonly Mutant[] = [
  {
    name: 'alipay-second-device-second-trade',
    guard: 'two devices share a trade number until the provider has closed its trade, so the buyer is charged once',
    file: `${wallet}/wallet.provider.ts`,
    find: "const next = last === 'closed' ? number + 1 : number;",
    replace: 'const next = isOther ? number + 1 : number;',
    test: ofProvider('can pay the first code after opening the second'),
  },
  {
    name: 'alipay-reads-last-trade-only',
    guard: 'the money of a payment is looked for in each of its trades',
    file: `${folder}/alipay.trades.ts`,
    find: 'if (number === 0) return [tradeNo ?? tradeNoOf(paymentId, 0)];',
    replace: 'if (number >= 0) return [tradeNo ?? tradeNoOf(paymentId, number)];',
    test: ofProvider('is found and refunded if the first of two trades is paid'),
  },
  {
    name: 'alipay-second-charge-kept',
    guard: 'a second paid trade of a payment is refunded',
    file: `${folder}/alipay.trades.ts`,
    find: 'await this.store.addSecondCharge(paymentId, secondId, tradeNo);',
    replace: '',
    test: ofProvider('has a second charge without a notice found by the daily comparison'),
  },
  {
    name: 'alipay-old-trade-ends-payment',
    guard: 'the end of a trade that the buyer has left does not end the payment',
    file: `${folder}/alipay.provider.ts`,
    find: "return { ...notice, type: 'payment.authorised' };",
    replace: 'return notice;',
    test: ofProvider('can go on at the phone after scanning the first code'),
  },
  {
    name: 'alipay-subject-changes-in-trade',
    guard: 'a trade that an earlier release began is not repeated with another subject',
    file: `${folder}/alipay.provider.ts`,
    find: "description === undefined ? '' : ' described'",
    replace: "description === undefined ? '' : ''",
    test: ofProvider('can be paid although its subject has changed'),
  },
  {
    name: 'alipay-read-needs-bills',
    guard: 'payments are read, closed and refunded without the product for bills',
    file: `${folder}/alipay.provider.ts`,
    find: 'return this.atAlipay.own(payment);',
    replace: "return this.bill.returnedOf('any', Date.now()).then(() => this.atAlipay.own(payment));",
    test: ofProvider('is not needed to read, close and refund payments'),
  },
  {
    name: 'alipay-list-without-times',
    guard: 'each request for the list of trades names its times',
    file: `${folder}/alipay.bill.ts`,
    find: '{ ...filter, ...times, page_no',
    replace: "{ ...('merchant_order_no' in filter ? filter : times), page_no",
    test: ofProvider('shows refunds in the dashboard whose notices were lost'),
  },
  {
    name: 'alipay-all-roots',
    guard: 'requests name only the root certificates with an RSA signature',
    file: `${folder}/alipay.certificates.ts`,
    find: 'oid.startsWith(rsaOid)',
    replace: 'oid !== rsaOid',
    test: ofProvider('may be certificates'),
  },
  {
    name: 'alipay-charset-in-body',
    guard: 'the charset of a request is in its URL',
    file: `${folder}/alipay.client.ts`,
    find: '`${this.url.pathname}?${formText(common)}`',
    replace: 'this.url.pathname',
    test: ofClient('has the same fields in its URL'),
  },
  {
    name: 'alipay-answer-decoded-first',
    guard: 'the signature of an answer is verified on its bytes',
    file: `${folder}/alipay.answers.ts`,
    find: 'isSigned(bytes, valueOf',
    replace: 'isSigned(Buffer.from(bytes.toString()), valueOf',
    test: ofClient('is verified as bytes and then decoded'),
  },
  {
    name: 'alipay-notice-decoded-first',
    guard: 'the signature of a notice is verified on its bytes',
    file: `${folder}/alipay.notices.ts`,
    find: "Buffer.from(text, 'latin1')",
    replace: "Buffer.from(Buffer.from(text, 'latin1').toString())",
    test: ofNotices('are read in GBK too'),
  },
  {
    name: 'alipay-answer-without-signature',
    guard: 'only an answer that Alipay has signed counts',
    file: `${folder}/alipay.client.ts`,
    find: 'if (!isSigned) {',
    replace: 'if (isSigned === null) {',
    test: ofClient('counts neither as a success nor as a refusal'),
  },
  {
    name: 'alipay-unreadable-amount-is-zero',
    guard: 'an unreadable amount in an answer is an error',
    file: `${folder}/alipay.answers.ts`,
    find: 'fenOf(String(amount))',
    replace: 'fenOf(String(amount)) ?? 0',
    test: ofClient('is an error if an amount is'),
  },
  {
    name: 'alipay-unreadable-refund-is-zero',
    guard: 'a notice with an unreadable refund is refused',
    file: `${folder}/alipay.notices.ts`,
    find: "fenOf(content['refund_fee']) : 0",
    replace: "(fenOf(content['refund_fee']) ?? 0) : 0",
    test: ofNotices('are malformed with'),
  },
  {
    name: 'alipay-final-refusal-repeated',
    guard: 'a refund that Alipay will never make goes to staff at once',
    file: `${folder}/alipay.refunds.ts`,
    find: '!Object.hasOwn(finalRefusals, error.code)',
    replace: "error.code !== 'ACQ.TRADE_HAS_FINISHED'",
    test: ofClient('is left to staff after'),
  },
];
