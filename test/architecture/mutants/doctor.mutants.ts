import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const doctor = 'test/integration/doctor/doctor.int-spec.ts';
const payment = 'apps/order/src/payment/test-payment/test-payment.int-spec.ts';
const payments = 'apps/order/src/payment/test-payment/test-payments.ts';

/** Mutants of `floodgate doctor`: its money and its token. */
export const doctorMutants: readonly Mutant[] = [
  {
    name: 'test-payment-notice-before-refund',
    guard: 'the notice of a test payment is accepted only after the refund',
    file: payments,
    find: 'if (error !== null) throw',
    replace: 'if (false) throw',
    test: { path: payment, name: 'is refunded by its notice, which Stripe must repeat until the refund is made' },
  },
  {
    name: 'test-payment-kept-without-notice',
    guard: 'a test payment is refunded also if no notice arrives',
    file: payments,
    find: "state === 'captured' || state === 'refunded'",
    replace: 'false',
    test: { path: payment, name: 'is refunded without a notice, and only a signed one counts as arrived' },
  },
  {
    name: 'test-payment-hidden-before-refund',
    guard: "the provider's books show a test payment that was not refunded",
    file: 'apps/order/src/payment/settlement/settlement-records.store.ts',
    find: ' AND t.refunded_at IS NOT NULL',
    replace: '',
    test: { path: payment, name: "is a difference in the provider's books only until it is refunded" },
  },
  {
    name: 'doctor-token-to-a-stranger',
    guard: "the doctor's token goes to PUBLIC_URL only if that is this installation",
    file: 'apps/cli/src/doctor/public-url.ts',
    find: 'if (!probe) {',
    replace: 'if (!probe) {\n    await examineUpload(gateway.at(url));',
    test: { path: doctor, name: 'sends no token to a PUBLIC_URL that is not this installation, or not for staff' },
  },
  {
    name: 'probe-with-any-ticket',
    guard: 'only this installation accepts its probe tickets',
    file: 'apps/gateway/src/doctor/probe-tickets.ts',
    find: ' && this.keys.hasSigned(keyId, untilMs, signature)',
    replace: '',
    test: { path: doctor, name: 'opens the probe only with a valid ticket of this installation' },
  },
];
