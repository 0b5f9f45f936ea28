import { PaymentRefusedError, ProviderUnavailableError } from '@floodgate/payment-providers';
import { expect, it } from '@jest/globals';
import { PaymentOutcomes } from './payment-outcomes.js';

const checkout = { provider: 'stripe', paymentId: 'p', saleId: 'Sale', accountId: 'ann', currency: 'EUR' };
const refused = new PaymentRefusedError('refused');

it.each([
  ['a refusal of an amount that the provider takes', true, { amount: 2_000 }, refused],
  ['an outage, whatever the amount', true, { amount: 1 }, new ProviderUnavailableError('no response')],
  ['a refusal of a price that is too low', false, { amount: 1 }, refused],
  ['a refusal of a price that is too high', false, { amount: 99_999_999 }, refused],
  ['a refusal of another currency', false, { amount: 2_000, currency: 'JPY' }, refused],
])('%s is our failure: %s', (_what, isOurs, price, error) => {
  const outcomes = new PaymentOutcomes();
  for (const amount of [1_000, 3_000]) outcomes.noteOpened({ ...checkout, amount });
  outcomes.noteFailed({ ...checkout, ...price }, error);
  expect(outcomes.read('stripe').checkouts.failures !== null).toBe(isOurs);
});
