import { Controller } from '@nestjs/common';
import { packItems } from '@floodgate/contracts';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';
import { Receipts } from './reserve-items.js';

/** Shows buyers their waitlist entries. */
@Controller()
export class WaitlistEntryController {
  constructor(
    private readonly services: Services,
    private readonly receipts: Receipts,
  ) {}

  /** A served waitlist entry comes with a receipt, like every other reservation. */
  @Operation('getWish')
  async getWish({ path, actor: { accountId } }: Call<'getWish'>): Promise<OperationResult> {
    const found = await this.services.request('get-wish', { saleId: path.saleId, accountId });
    if (!found.ok) return found;
    const { wish, order } = found.value;
    const rid = wish.reservationId;
    const receipt =
      rid && order ? this.receipts.write({ rid, accountId, items: packItems(wish.items), ...order }) : undefined;
    return { ok: true, value: { ...wish, ...(receipt ? { receipt } : {}) } };
  }
}
