import { createLogger, errorText, OutboundClient } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { validSecrets } from '../account/partner-secrets.js';
import type { Partner } from '../account/partner.store.js';
import { TokenStore } from '../account/token.store.js';
import { dialects } from '../dialect/dialects.js';
import { viewOf, type PartnerOrder } from '../order/partner-order.js';
import type { PartnerTask } from '../order/partner-task.store.js';
import { VoucherSettler } from './voucher-settler.js';

/** A run of the job waits for its slowest call. So after a failure that took this long, the partner is left alone for a while. */
const slowMs = 2_000;
const restMs = 10_000;

/** Tells a partner what has become of its order: sends the callback, and reports redeemed vouchers. */
@Injectable()
export class PartnerReporter {
  private readonly log = createLogger('partner-task');
  private readonly restsUntilMs = new Map<string, number>();

  constructor(
    private readonly outbound: OutboundClient,
    private readonly tokens: TokenStore,
    private readonly settler: VoucherSettler,
  ) {}

  /** False: more vouchers are left to settle. @param partner null if it was removed */
  async settle(partner: Partner | null, order: PartnerOrder): Promise<boolean> {
    if (partner && !dialects.get(partner.dialect)!.settle) return true;
    return this.unlessResting(order.partner, () => this.settler.settle(partner, order));
  }

  /** Throws if the callback must be repeated. */
  async callBack(partner: Partner, url: string, order: PartnerOrder, task: PartnerTask): Promise<void> {
    const { name, clientKey } = partner;
    const dialect = dialects.get(partner.dialect)!;
    const secrets = validSecrets(partner.secrets, Date.now());
    const callback = { url, clientKey, secrets, order: viewOf(order), isResult: task.needsResult };
    if (!callback.isResult && !dialect.wantsChanges) return;
    try {
      await this.unlessResting(name, () => dialect.callBack(callback, this.outbound, this.tokens));
    } catch (error) {
      if (task.ageSeconds < dialect.callbackMaxSeconds) throw error;
      this.log.error({ partner: name, orderId: task.orderId, problem: errorText(error) }, 'a callback is given up');
    }
  }

  private async unlessResting<T>(partner: string, call: () => Promise<T>): Promise<T> {
    const startedMs = performance.now();
    if (startedMs < (this.restsUntilMs.get(partner) ?? 0)) throw new Error('the partner answers too slowly');
    try {
      return await call();
    } catch (error) {
      if (performance.now() - startedMs > slowMs) this.restsUntilMs.set(partner, performance.now() + restMs);
      throw error;
    }
  }
}
