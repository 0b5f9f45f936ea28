import type { ResponseOf, RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { keysOf } from '../stock/lane-keys.js';
import { StockStore } from '../stock/stock.store.js';
import { unlessAway } from '../unless-away.js';

/**
 * Replaces a person's account in the reservations of an ended sale, when the person's data is erased. Does nothing if Redis does not have
 * the lane.
 */
@Controller()
export class RenameBuyerController {
  private readonly respond = unlessAway('rename-buyer', 'buyer-renaming-unavailable');

  constructor(private readonly stock: StockStore) {}

  @Answers('rename-buyer')
  rename({ saleId, lane, rids, name }: RequestOf<'rename-buyer'>): Promise<ResponseOf<'rename-buyer'>> {
    return this.respond(async () => {
      await this.stock.renameBuyer(keysOf(saleId, lane), rids, name);
      return null;
    });
  }
}
