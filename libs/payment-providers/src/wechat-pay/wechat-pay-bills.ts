import { z } from 'zod';
import { inTurn } from '../in-turn.js';
import { ProviderUnavailableError } from '../payment-provider.js';
import { numberOfProviderRefund } from '../refund-id.js';
import { WalletRefusal } from '../wallet/wallet-http.js';
import { chinaDay, fromChinaTime } from '../wallet/yuan.js';
import { readBill, type BillLine } from './wechat-pay-bill.js';
import type { WechatPayClient } from './wechat-pay.client.js';
import { refundOf } from './wechat-pay-ids.js';
import type { WechatPayRefunds } from './wechat-pay-refunds.js';

/** The bill of a day in China is ready at 10:00 of the next day: https://pay.weixin.qq.com/doc/v3/merchant/4013071227 */
const billAfterMs = 34 * 3_600_000;
const addressSchema = z.object({ hash_value: z.string(), download_url: z.url() });

/** The last day whose bill is due at this time. */
export const lastBillDay = (nowMs: number): string => chinaDay(nowMs - billAfterMs);

/** The days in China that a span touches, as far as their bills are due. */
export function* billDays(fromMs: number, untilMs: number): Iterable<string> {
  const last = lastBillDay(Date.now());
  for (let atMs = fromMs; atMs < untilMs && chinaDay(atMs) <= last; atMs = endOf(chinaDay(atMs))) yield chinaDay(atMs);
}

export const endOf = (day: string): number => fromChinaTime(`${day} 00:00:00`) + 86_400_000;

/** Downloads WeChat Pay's daily bills. */
export class WechatPayBills {
  constructor(
    private readonly client: WechatPayClient,
    private readonly refunds: WechatPayRefunds,
  ) {}

  /** Throws {@link ProviderUnavailableError} if the bill is late, so that the comparison is repeated and does not skip it. */
  async of(day: string): Promise<BillLine[]> {
    try {
      const path = `/v3/bill/tradebill?bill_date=${day}&bill_type=ALL`;
      const { hash_value: sha1, download_url: address } = await this.client.call('later', path, addressSchema);
      return readBill(await this.client.file(address, sha1));
    } catch (error) {
      if (!(error instanceof WalletRefusal)) throw error;
      if (error.code === 'NO_STATEMENT_EXIST') return [];
      if (error.code !== 'STATEMENT_CREATING') throw error;
      throw new ProviderUnavailableError(`wechat-pay has not finished its bill of ${day}`, { cause: error });
    }
  }

  /**
   * The refunds from the merchant's dashboard that were under way when the bill was written, and have succeeded since. WeChat Pay never
   * updates a line. The refund worker follows our own refunds.
   */
  succeededSince(lines: readonly BillLine[]): AsyncIterable<BillLine> {
    const pending = lines.filter(
      ({ paymentId, refundNo, isPending }) =>
        isPending && numberOfProviderRefund(paymentId, refundOf(refundNo!)) === null,
    );
    return inTurn(pending, async (line) =>
      (await this.refunds.find(line.refundNo!))?.status === 'SUCCESS' ? line : null,
    );
  }
}
