import type { Shop, ShopFacts } from '@floodgate/contracts';
import { RequestClient, unlessSilent } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SaleDefaultsStore } from '../shop/sale-defaults.store.js';
import { ShopStore } from '../shop/shop.store.js';

/** The longest that a new sale waits for the notification service. */
const timeoutMs = 1_000;

/** Collects what the defaults of a merchant's new sales depend on. */
@Injectable()
export class ShopFactsReader {
  constructor(
    private readonly shops: ShopStore,
    private readonly defaults: SaleDefaultsStore,
    private readonly client: RequestClient,
  ) {}

  /** @param needsWindow false if the winners' window is already decided, which saves a request */
  async read(merchantId: string, needsWindow = true): Promise<ShopFacts> {
    const [shop, saved] = await Promise.all([this.shops.find(merchantId), this.defaults.find(merchantId)]);
    const notifiesWinners = Boolean(shop?.notifiesWinners) || (needsWindow && (await this.sendsEmails()));
    return { saved, hasOwnCheckout: Boolean(shop?.checkoutUrl), notifiesWinners };
  }

  /** The profile that the merchant's sales get once they are stored. */
  async profile(merchantId: string): Promise<Shop | undefined> {
    return (await this.shops.find(merchantId)) ?? undefined;
  }

  /** True during an outage of the notification service, because too short a window costs winners their orders. */
  private async sendsEmails(): Promise<boolean> {
    const response = await unlessSilent(this.client.request('get-address-source', {}, { timeoutMs }));
    return response?.source !== 'none';
  }
}
