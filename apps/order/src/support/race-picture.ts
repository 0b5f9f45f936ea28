import type { PaymentProvider } from '@floodgate/payment-providers';
import type { OrderHarness, Placed } from './order-harness.js';

/** Everything that a webhook could change, in our rows and at the provider. */
export async function pictureOf(harness: OrderHarness, provider: PaymentProvider, placed: Placed) {
  const rows = (sql: string) => harness.database.query(sql, [placed.saleId, placed.rid]);
  const statement = [];
  for await (const { paymentId, state } of provider.statement(placed.rid)) statement.push([paymentId, state]);
  return {
    order: await harness.row(placed),
    entries: await harness.entries(placed),
    units: await harness.units(placed),
    book: statement,
    payments: await rows(
      'SELECT payment_id, state, pays FROM payment WHERE sale_id = $1 AND rid = $2 ORDER BY payment_id',
    ),
    refunds: await rows('SELECT payment_id, state FROM refund WHERE sale_id = $1 AND rid = $2 ORDER BY payment_id'),
    reacquisitions: await rows(
      'SELECT payment_id, state FROM reacquisition WHERE sale_id = $1 AND rid = $2 ORDER BY payment_id',
    ),
  };
}
export type Picture = Awaited<ReturnType<typeof pictureOf>>;

/** One payment with its refund and its state at the provider. */
export const about = ({ payments, refunds: owed, reacquisitions, book }: Picture, paymentId: string) => {
  const [row, refund, late] = [payments, owed, reacquisitions].map((list) =>
    (list as { payment_id: string; state: string; pays?: boolean }[]).find((one) => one.payment_id === paymentId),
  );
  return {
    state: row?.state,
    pays: row?.pays,
    refund: refund?.state ?? null,
    late: late?.state ?? null,
    book: book.find(([id]) => id === paymentId)?.[1],
  };
};
