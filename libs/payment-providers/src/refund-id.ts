/** One of the refunds of a payment. They are numbered from 0. */
export interface RefundKey {
  paymentId: string;
  number: number;
}

/** The public id of a refund. The first one has the id of its payment. */
export const refundIdOf = ({ paymentId, number }: RefundKey): string =>
  number === 0 ? paymentId : `${paymentId}~${number}`;

export function refundKeyOf(refundId: string): RefundKey {
  const [, paymentId, number] = /^(.+)~([1-9]\d{0,5})$/.exec(refundId) ?? [];
  return paymentId === undefined ? { paymentId: refundId, number: 0 } : { paymentId, number: Number(number) };
}

/**
 * The id under which the provider gets the refund. A retry has the same id, so the provider refunds once even if a response
 * was lost. After a refund that failed at the buyer's bank, the id is a new one.
 */
export const providerRefundId = (refund: RefundKey & { failures: number }): string =>
  `refund.${refundIdOf(refund)}${refund.failures === 0 ? '' : `.${refund.failures}`}`;

/** The number of the refund with this id at the provider. Null if the refund is not ours. */
export function numberOfProviderRefund(paymentId: string, id: string | undefined): number | null {
  const refund = id === undefined ? null : /^refund\.([^.]+)(?:\.\d+)?$/.exec(id);
  const key = refund ? refundKeyOf(refund[1]!) : null;
  return key?.paymentId === paymentId ? key.number : null;
}

/** How often a refund of ours had failed when it was requested with this id. */
export const failuresBefore = (id = ''): number => Number(/^refund\.[^.]+\.(\d{1,6})$/.exec(id)?.[1] ?? 0);
