import type { ReadAnswer } from './reads.js';
import type { Recording } from './released-data.js';

/** A recorded answer as it must be today. The released version has given some wrong results, which this version corrects. */
export function corrected({ names }: Recording, answer: ReadAnswer): ReadAnswer {
  // The release has freed a delivered unit after a chargeback, and its audit did not notice.
  if (answer.path === `/v1/admin/sales/${names.sales['chargeback']}/audit`)
    return { ...answer, body: { ...(answer.body as object), verdict: 'broken', oversold: 1 } };
  // The partner's buyer has paid 200 of the price of 250, so only 200 go back.
  const orderId = names.orders['partner-refunding']?.orderId;
  const amount = { amount: 200, currency: 'GBP' };
  const correct = (_: string, value: { id?: string; refund?: object; refunds?: object[] } | null): unknown => {
    if (orderId === undefined || value?.id !== orderId) return value;
    const { refund, refunds } = value;
    return {
      ...value,
      ...(refund && { refund: { ...refund, amount } }),
      ...(refunds && { refunds: refunds.map((one) => ({ ...one, amount })) }),
    };
  };
  return { ...answer, body: JSON.parse(JSON.stringify(answer.body), correct) };
}
