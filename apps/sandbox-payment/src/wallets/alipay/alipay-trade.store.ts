import { Injectable } from '@nestjs/common';
import { SandboxDatabase } from '../../database/sandbox-database.js';
import type { Payment } from '../../database/payment.store.js';

/** Stores what a trade of the fake Alipay has besides its payment. */
@Injectable()
export class AlipayTradeStore {
  constructor(private readonly database: SandboxDatabase) {}

  async add(tradeNo: string, product: string, subject: string): Promise<void> {
    const sql = 'INSERT INTO alipay_trade (trade_no, product, subject) VALUES (?, ?, ?) ON CONFLICT DO NOTHING';
    await this.database.write(() => this.database.run(sql, tradeNo, product, subject));
  }

  /** Earlier versions stored neither product nor subject. All their trades had this subject. */
  dataOf({ paymentId, orderId }: Pick<Payment, 'paymentId' | 'orderId'>): { product?: string; subject: string } {
    const sql = 'SELECT product, subject FROM alipay_trade WHERE trade_no = ?';
    return (
      this.database.all<{ product: string; subject: string }>(sql, paymentId)[0] ?? { subject: `Order ${orderId}` }
    );
  }
}
