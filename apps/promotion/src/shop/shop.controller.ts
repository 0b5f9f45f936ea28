import { accept, hasRight, merchantOf, refuse, type Answer, type Ask } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { readShop } from './shop-input.js';
import { ShopStore } from './shop.store.js';

/** Lets merchants change how their shop appears on the pages of its sales and in its mails. */
@Controller()
export class ShopController {
  constructor(private readonly shops: ShopStore) {}

  /** Refuses with `FORBIDDEN`, or with `NOT_FOUND` before the first {@link save}. */
  @Answers('get-shop')
  async get({ actor }: Ask<'get-shop'>): Promise<Answer<'get-shop'>> {
    if (!hasRight(actor, 'sell')) return notAMerchant();
    const shop = await this.shops.find(merchantOf(actor));
    return shop ? accept(shop) : refuse('NOT_FOUND', 'This shop has no profile yet.');
  }

  /** Replaces the whole profile. Refuses with `FORBIDDEN`, or with `INVALID_REQUEST` and `errors`. */
  @Answers('save-shop')
  async save({ actor, input }: Ask<'save-shop'>): Promise<Answer<'save-shop'>> {
    if (!hasRight(actor, 'sell')) return notAMerchant();
    const shop = readShop(input);
    return shop.ok ? this.shops.save(merchantOf(actor), shop.value, actor.accountId) : shop;
  }

  @Answers('find-shop')
  async find({ merchantId }: Ask<'find-shop'>): Promise<Answer<'find-shop'>> {
    return { shop: await (merchantId === null ? this.shops.findOnly() : this.shops.find(merchantId)) };
  }

  @Answers('find-terms-text')
  async findTermsText({ textId }: Ask<'find-terms-text'>): Promise<Answer<'find-terms-text'>> {
    return { text: await this.shops.termsText(textId) };
  }
}

const notAMerchant = () => refuse('FORBIDDEN', 'The profile of a shop belongs to its merchant.');
