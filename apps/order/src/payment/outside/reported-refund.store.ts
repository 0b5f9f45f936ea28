import { createHash } from 'node:crypto';
import type { RequestOf } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

export type MoneyReport = RequestOf<'reportMoney'>['body'];

/** What a shop has reported of a refund. */
export interface RefundReport extends Pick<MoneyReport, 'paid' | 'items' | 'units'> {
  /** The number of the refund that we requested, if the report answers one. */
  number?: number;
  /** The report has no `refundId`, so its amount may be that of a refund that we requested. */
  isUnnamed?: true;
}

/** Keeps each refund report once, until its payment is known and it can be booked. */
@Injectable()
export class ReportedRefundStore {
  /**
   * Returns false for a repeated report.
   * @param ownId the shop's own ID for the refund. Without one, reports are told apart by what they return.
   */
  async add(
    tx: Transaction,
    { saleId, paymentId }: { saleId: string; paymentId: string },
    report: RefundReport,
    ownId: string | undefined,
  ): Promise<boolean> {
    const rows = await tx.query(
      `INSERT INTO reported_refund (payment_id, key, sale_id, report) VALUES ($1, $2, $3, $4)
       ON CONFLICT DO NOTHING RETURNING key`,
      [paymentId, keyOf(report, ownId), saleId, JSON.stringify(report)],
    );
    return rows.length > 0;
  }

  async hasUnbooked(tx: Transaction, paymentId: string): Promise<boolean> {
    const text = 'SELECT FROM reported_refund WHERE payment_id = $1 AND NOT is_booked';
    return (await tx.query({ name: 'reported-refund-unbooked', text, values: [paymentId] })).length > 0;
  }

  /** Returns the reports that the caller must book in this transaction, oldest first. */
  takeUnbooked(tx: Transaction, paymentId: string): Promise<{ report: RefundReport }[]> {
    return tx.query(
      `WITH taken AS (UPDATE reported_refund SET is_booked = true WHERE payment_id = $1 AND NOT is_booked RETURNING *)
       SELECT report FROM taken ORDER BY created_at`,
      [paymentId],
    );
  }
}

/** A hash, because the shop's ID is free text that an erasure would otherwise have to find. */
function keyOf({ number, paid, items = [] }: RefundReport, ownId: string | undefined): string {
  const units = items.map(({ skuId, quantity }) => `${quantity} ${skuId}`).toSorted();
  const identity = ownId ?? [number, paid?.amount, paid?.currency, units];
  return createHash('sha256').update(JSON.stringify(identity)).digest('base64url').slice(0, 22);
}
