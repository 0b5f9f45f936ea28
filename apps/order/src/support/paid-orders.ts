import type { SaleDocument } from '@floodgate/contracts';
import type { FakeProvider } from '@floodgate/payment-providers/testing';
import { texts } from '@floodgate/platform';
import { chunks } from '../common/chunks.js';
import { currency, price, type OrderHarness } from './order-harness.js';

/** Places many orders that were paid at this provider, and returns their IDs. An order's payment is `pay-ID`. */
export async function paidOrders(
  at: OrderHarness,
  sale: SaleDocument,
  count: number,
  provider: FakeProvider = at.provider,
): Promise<string[]> {
  const { saleId } = sale;
  const reservations = Array.from({ length: count }, () => at.reserved(sale).reservation);
  for (const some of chunks(reservations, 500)) {
    const rids = some.map(({ rid }) => rid);
    await at.database.transaction(async (tx) => {
      await at.purchaseService.place(tx, saleId, 0, some);
      await at.purchaseService.markPaid(tx, saleId, rids);
      await tx.query(
        `INSERT INTO payment (payment_id, sale_id, rid, provider, amount, currency, state, pays)
         SELECT 'pay-' || rid, $1, rid, $3, $4, $5, 'CAPTURED', true FROM unnest($2::text[]) AS rid`,
        [saleId, texts(rids), provider.name, price, currency],
      );
    });
  }
  for (const { rid } of reservations) {
    const paymentId = `pay-${rid}`;
    provider.payments.set(paymentId, {
      paymentId,
      orderId: rid,
      amount: { amount: price, currency },
      state: 'captured',
    });
  }
  return reservations.map(({ rid }) => rid);
}
