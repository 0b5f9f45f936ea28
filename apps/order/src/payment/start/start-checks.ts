import { because, refuse, refuseField, saleOfReservation, type RequestOf, type Refusal } from '@floodgate/contracts';
import { WalletProvider } from '@floodgate/payment-providers';
import { Injectable } from '@nestjs/common';
import { OrderStore } from '../../purchase/order/order.store.js';
import { SalePayments } from '../../stock/sale/sale-payments.js';
import { moneyOf } from '../money-records/payment.store.js';
import { PaymentProviders } from '../provider/payment-providers.js';
import { takersOf } from './amount-error.js';
import type { PaymentStart } from './payment-claims.js';
import { ReturnAddresses } from './return-addresses.js';

/** Checks a request to start a payment before anything is written: a payment that no provider can open could not be closed either. */
@Injectable()
export class StartChecks {
  constructor(
    private readonly orders: OrderStore,
    private readonly providers: PaymentProviders,
    private readonly returnAddresses: ReturnAddresses,
    private readonly sales: SalePayments,
  ) {}

  /** Also chooses the provider, if the buyer has named none. */
  async check(requested: RequestOf<'start-payment'>): Promise<PaymentStart | Refusal> {
    const payment = await this.sales.of(saleOfReservation(requested.rid) ?? '');
    if (payment === 'at-pickup') return refuse('INVALID_TRANSITION', 'paid-at-pickup', { state: 'ORDERED' });
    if (payment === 'shop') return refuse('INVALID_TRANSITION', 'paid-in-shop', { state: 'ORDERED' });
    const { choices } = this.providers;
    const request = { ...requested, provider: requested.provider || (await this.usualProvider(requested.rid)) };
    const provider = choices.includes(request.provider) ? this.providers.find(request.provider) : null;
    if (!provider) return refuseField('/provider', because('provider-not-offered', { providers: choices }));
    const addressError = request.returnUrl === null ? null : this.returnAddresses.errorOf(request.returnUrl);
    if (addressError) return refuseField('/returnUrl', because('return-url-invalid', { problem: addressError }));
    return { request, provider, isChosen: requested.provider !== '' };
  }

  /** The first provider. Alipay and WeChat Pay take only yuan, so other orders get the first one that takes their amount. */
  private async usualProvider(rid: string): Promise<string> {
    const [first] = this.providers.all;
    if (!(first instanceof WalletProvider)) return first?.name ?? '';
    const order = await this.orders.find(rid);
    return (order && takersOf(this.providers.all, moneyOf(order))[0]) ?? first.name;
  }
}
