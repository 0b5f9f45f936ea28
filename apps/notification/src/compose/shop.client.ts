import type { SaleView, ShopProfile } from '@floodgate/contracts';
import { InfrastructureError, RequestClient, unlessSilent } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import QuickLRU from 'quick-lru';
import { saleReader, SaleStore, type Checkout } from '../sale/sale.store.js';

const options = { timeoutMs: 2_000 };
/** As long as the pages of a sale take to show a changed profile. */
const freshMs = 10_000;

/** The shop of a sale, and the sale's pictures. */
export interface SaleLook {
  shop: ShopProfile | null;
  isPaidInShop: boolean;
  imageUrl: string | null;
  /** By item. */
  itemImageUrls: ReadonlyMap<string, string>;
}

type PicturedSale = Partial<Pick<SaleView, 'imageUrls' | 'payment'>> & {
  items: Pick<SaleView['items'][number], 'id' | 'imageUrl'>[];
};

const noLook: SaleLook = { shop: null, isPaidInShop: false, imageUrl: null, itemImageUrls: new Map() };

/** Asks promotion how shops appear in their mails. All mails of a sale share one response. */
@Injectable()
export class ShopClient {
  private readonly looks = new QuickLRU<string | null, { untilMs: number; look: Promise<SaleLook> }>({ maxSize: 200 });
  private readonly texts = new QuickLRU<string, string>({ maxSize: 100 });

  constructor(
    private readonly client: RequestClient,
    private readonly sales: SaleStore,
  ) {}

  /**
   * While promotion does not answer, the last known look stays, or mails have none: a login or a deadline matters more than a logo.
   * @param saleId null: the platform's only shop
   */
  lookOf(saleId: string | null): Promise<SaleLook> {
    const known = this.looks.get(saleId);
    if (known && performance.now() < known.untilMs) return known.look;
    const look = unlessSilent(this.fetchLook(saleId)).then((fresh) => fresh ?? known?.look ?? noLook);
    this.looks.set(saleId, { untilMs: performance.now() + freshMs, look });
    return look;
  }

  /** Where buyers pay. A wrong link could cost a winner their order, so the stored sale stands in while promotion is down. */
  async checkoutOf(saleId: string): Promise<Checkout> {
    const look = await this.lookOf(saleId);
    return look === noLook ? this.sales.checkoutOf(saleId) : checkoutIn(look);
  }

  /** @throws InfrastructureError while promotion does not answer, because a confirmation must have its terms */
  async termsText(textId: string): Promise<string | null> {
    const known = this.texts.get(textId);
    if (known !== undefined) return known;
    const found = await unlessSilent(this.client.request('find-terms-text', { textId }, options));
    if (!found) throw new InfrastructureError('the promotion service does not answer with the text of the terms');
    if (found.text !== null) this.texts.set(textId, found.text);
    return found.text;
  }

  /** The present profile. Without a merchant: that of the platform's only shop. @throws RequestError */
  async shopOf(merchantId: string | null): Promise<ShopProfile | null> {
    return (await this.client.request('find-shop', { merchantId }, options)).shop;
  }

  private async fetchLook(saleId: string | null): Promise<SaleLook> {
    if (saleId === null) return { ...noLook, shop: await this.shopOf(null) };
    const sale = await this.client.request('get-sale', { actor: saleReader, saleId, nowMs: Date.now() }, options);
    return sale.ok ? lookOfSale(sale.value, await this.shopOf(sale.value.merchantId)) : noLook;
  }
}

export function lookOfSale({ imageUrls, items, payment }: PicturedSale, shop: ShopProfile | null): SaleLook {
  const itemImageUrls = new Map(items.flatMap(({ id, imageUrl }) => (imageUrl ? [[id, imageUrl]] : [])));
  const imageUrl = imageUrls?.[0] ?? itemImageUrls.values().next().value ?? null;
  return { shop, isPaidInShop: payment === 'shop', imageUrl, itemImageUrls };
}

export const checkoutIn = ({ shop, isPaidInShop }: SaleLook): Checkout => ({
  url: shop?.checkoutUrl ?? null,
  isPaidInShop,
});

/** The picture that a mail asks for. */
export const pictureIn = (look: SaleLook, wanted: { itemId: string | null } | undefined): string | null =>
  wanted ? (look.itemImageUrls.get(wanted.itemId ?? '') ?? look.imageUrl) : null;
