import { Injectable } from '@nestjs/common';
import { SandboxDatabase } from '../database/sandbox-database.js';
import type { MadeRefund } from './wechat-pay-bill.js';

/** Reads the refunds as the fake of WeChat Pay shows them, and changes the times of its trades. */
@Injectable()
export class WechatPayStore {
  constructor(private readonly database: SandboxDatabase) {}

  allRefunds(): MadeRefund[] {
    return this.refunds('true');
  }

  refundOfTrade(tradeNo: string, refundNo: string): MadeRefund | undefined {
    return this.refunds('payment_id = ? AND refund_id = ?', tradeNo, refundNo)[0];
  }

  /** @param refundNo the id of the refund, alone or as `tradeNo@refundId` */
  refundByNumber(refundNo: string): MadeRefund | undefined {
    return this.refunds(`? IN (refund_id, payment_id || '@' || refund_id)`, refundNo)[0];
  }

  /** Moves a trade and its refunds to this time. */
  age(tradeNo: string, atMs: number): Promise<void> {
    return this.database.write(() => {
      this.database.run('UPDATE payment SET settled_at_ms = ? WHERE payment_id = ?', atMs, tradeNo);
      this.database.run('UPDATE refund SET made_at_ms = ? WHERE payment_id = ?', atMs, tradeNo);
    });
  }

  private refunds(condition: string, ...values: string[]): MadeRefund[] {
    const columns = 'payment_id AS tradeNo, refund_id AS refundId, amount, made_at_ms AS madeAtMs';
    return this.database.all<MadeRefund>(`SELECT ${columns} FROM refund WHERE ${condition}`, ...values);
  }
}
