import type { Money } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

export interface NewTestPayment {
  paymentId: string;
  provider: string;
  amount: Money;
  expiresAtMs: number;
}

export interface TestPayment extends NewTestPayment {
  hasNotice: boolean;
  isRefunded: boolean;
}

@Injectable()
export class TestPaymentStore {
  constructor(private readonly database: Database) {}

  async add(tx: Transaction, { paymentId, provider, amount, expiresAtMs }: NewTestPayment): Promise<void> {
    await tx.query(
      'INSERT INTO test_payment (payment_id, provider, amount, currency, expires_at) VALUES ($1, $2, $3, $4, $5)',
      [paymentId, provider, amount.amount, amount.currency, new Date(expiresAtMs).toISOString()],
    );
  }

  async find(paymentId: string): Promise<TestPayment | null> {
    const [row] = await this.database.query<TestPayment>(
      `SELECT payment_id AS "paymentId", provider, json_build_object('amount', amount, 'currency', currency) AS amount,
         (extract(epoch FROM expires_at) * 1000)::float8 AS "expiresAtMs",
         noticed_at IS NOT NULL AS "hasNotice", refunded_at IS NOT NULL AS "isRefunded"
       FROM test_payment WHERE payment_id = $1`,
      [paymentId],
    );
    return row ?? null;
  }

  async noteWebhook(paymentId: string): Promise<void> {
    await this.database.query(
      'UPDATE test_payment SET noticed_at = clock_timestamp() WHERE payment_id = $1 AND noticed_at IS NULL',
      [paymentId],
    );
  }

  async noteRefund(paymentId: string): Promise<void> {
    await this.database.query(
      'UPDATE test_payment SET refunded_at = clock_timestamp() WHERE payment_id = $1 AND refunded_at IS NULL',
      [paymentId],
    );
  }
}
