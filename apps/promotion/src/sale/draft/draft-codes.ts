import { Injectable } from '@nestjs/common';
import { accept, refuse, type Actor, type Outcome, type Refusal } from '@floodgate/contracts';
import { RequestClient, unlessSilent } from '@floodgate/platform';
import type { Sale } from '../sale.js';

/**
 * The longest time for one request to remove codes. It is enough for half a million codes, and a little shorter than the gateway waits for
 * the response.
 */
const removalMaxMs = 8_000;

/** The voucher codes that were imported for a draft. The order service stores them, by item. */
@Injectable()
export class DraftCodes {
  constructor(private readonly client: RequestClient) {}

  /** The number of codes by item id, including items that were removed from the draft. Null if the order service does not answer. */
  async count({ id }: Sale): Promise<Map<string, number> | null> {
    const stock = await unlessSilent(this.client.request('check-stock', { saleId: id, skuIds: [] }));
    return stock && new Map(stock.codes.map((row) => [row.itemId, row.codes]));
  }

  /**
   * Removes all codes, so that the merchant can import them for another sale. Refuses with `UNAVAILABLE` if some codes are left. Then the
   * same request, sent again, removes the rest.
   */
  async remove(sale: Sale, actor: Actor): Promise<Outcome<null>> {
    const untilMs = performance.now() + removalMaxMs;
    const counts = await this.count(sale);
    if (!counts) return codesAreLeft();
    for (const itemId of counts.keys())
      for (let part = 0; ; part++) {
        if (performance.now() > untilMs) return codesAreLeft();
        const removed = await unlessSilent(
          this.client.request('remove-codes', { actor, saleId: sale.id, itemId, part }),
        );
        if (!removed) return codesAreLeft();
        if (removed.isDone) break;
      }
    return accept(null);
  }
}

const codesAreLeft = (): Refusal => refuse('UNAVAILABLE', 'codes-not-removed-yet');
