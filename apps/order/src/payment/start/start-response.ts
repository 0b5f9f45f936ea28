import type { View } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { StoredResponse } from '../../purchase/idempotency/idempotency-key.store.js';
import { moneyOf, type PaymentRow } from '../money-records/payment.store.js';

/** Identifies what a request asks for. Requests with the same idempotency key must have the same fingerprint. */
export const fingerprintOf = ({ provider, returnUrl }: Pick<PaymentRow, 'provider' | 'returnUrl'>): string =>
  JSON.stringify([provider, returnUrl]);

/** The response to the request that opened the payment. */
export const startResponse = (payment: PaymentRow): StoredResponse => ({
  fingerprint: fingerprintOf(payment),
  status: 201,
  body: paymentView(payment),
});

const paymentView = (row: PaymentRow): View.PaymentView => ({
  paymentId: row.paymentId,
  provider: row.provider,
  amount: moneyOf(row),
  redirectUrl: row.redirectUrl ?? '',
  expiresAt: isoTime(row.expiresAt.getTime()),
});
