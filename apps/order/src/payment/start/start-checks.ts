import { because, refuse, refuseField, saleOfReservation, type Ask, type Refusal } from '@floodgate/contracts';
import { WalletProvider } from '@floodgate/payment-providers';
import { Injectable } from '@nestjs/common';
import { OrderStore } from '../../purchase/order/order.store.js';
import { PickupSales } from '../../stock/sale/pickup-sales.js';
import { moneyOf } from '../money-records/payment.store.js';
import { PaymentProviders } from '../provider/payment-providers.js';
import { takersOf } from './amount-error.js';
import type { PaymentStart } from './payment.claims.js';
import { ReturnAddresses } from './return-addresses.js';

/** Checks a request to start a payment before anything is written: a payment that no provider can open could not be closed either. */
@Injectable()
export class StartChecks {
  constructor(
    private readonly orders: OrderStore,
    private readonly providers: PaymentProviders,
    private readonly returnAddresses: ReturnAddresses,
    private readonly pickups: PickupSales,
  ) {}

  /** Also chooses the provider, if the buyer has named none. */
  async check(asked: Ask<'start-payment'>): Promise<PaymentStart | Refusal> {
    if (await this.pickups.has(saleOfReservation(asked.rid) ?? ''))
      return refuse('INVALID_TRANSITION', 'paid-at-pickup', { state: 'ORDERED' });
    const { choices } = this.providers;
    const ask = { ...asked, provider: asked.provider || (await this.usualProvider(asked.rid)) };
    const provider = choices.includes(ask.provider) ? this.providers.find(ask.provider) : null;
    if (!provider) return refuseField('/provider', because('provider-not-offered', { providers: choices }));
    const addressError = ask.returnUrl === null ? null : this.returnAddresses.errorOf(ask.returnUrl);
    if (addressError) return refuseField('/returnUrl', because('return-url-invalid', { problem: addressError }));
    return { ask, provider, isChosen: asked.provider !== '' };
  }

  /** The first provider. Alipay and WeChat Pay take only yuan, so other orders get the first one that takes their amount. */
  private async usualProvider(rid: string): Promise<string> {
    const [first] = this.providers.all;
    if (!(first instanceof WalletProvider)) return first?.name ?? '';
    const order = await this.orders.find(rid);
    return (order && takersOf(this.providers.all, moneyOf(order))[0]) ?? first.name;
  }
}
