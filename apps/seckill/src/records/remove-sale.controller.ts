import type { ResponseOf, RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { CodePoolStore } from '../codes/code-pool.store.js';
import { keysOf } from '../stock/lane-keys.js';
import { LoadStore } from '../stock/load.store.js';
import { unlessAway } from '../unless-away.js';

/**
 * Deletes archived sales from Redis. Only the order service decides which sales are archived, and it records this before it sends the
 * request.
 */
@Controller()
export class RemoveSaleController {
  private readonly respond = unlessAway('remove-sale', 'sale-removal-unavailable');

  constructor(
    private readonly loads: LoadStore,
    private readonly codes: CodePoolStore,
  ) {}

  @Answers('remove-sale')
  remove({ saleId, lanes, voucherIds }: RequestOf<'remove-sale'>): Promise<ResponseOf<'remove-sale'>> {
    return this.respond(async () => {
      for (let lane = 0; lane < lanes; lane++) await this.loads.remove(keysOf(saleId, lane));
      if (voucherIds.length > 0) await this.codes.remove(saleId, voucherIds);
      return null;
    });
  }
}
