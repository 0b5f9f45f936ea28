import { accept, may, refuse, saleOfReservation } from '@floodgate/contracts';
import { Controller } from '@nestjs/common';
import { PlatformClock } from '../board/platform-clock.js';
import { Operation, type Answer, type Call } from '../openapi/operation.decorator.js';
import { Parcels } from '../status/parcels.js';
import { isRefusal, Services } from '../services.js';

/** Reads records of the order service that need more than one request. */
@Controller()
export class RecordsController {
  constructor(
    private readonly services: Services,
    private readonly clock: PlatformClock,
    private readonly parcels: Parcels,
  ) {}

  @Operation('getStaffOrder')
  async getStaffOrder({ actor, path }: Call<'getStaffOrder'>): Promise<Answer> {
    const unknown = refuse('NOT_FOUND', 'order-not-found');
    if (saleOfReservation(path.id) === null) return unknown;
    const found = await this.services.ask('describe-orders', { actor, rids: [path.id] });
    if (isRefusal(found)) return found;
    if (found.purged.length > 0) return refuse('NOT_FOUND', 'records-deleted');
    const [order] = found.orders;
    if (!order) return unknown;
    const [[shown], stored] = await Promise.all([
      this.parcels.addTo([order]),
      may(actor, 'see-recipients', order.sale) ? this.services.ask('get-recipient', { rid: path.id }) : null,
    ]);
    return accept(stored === null || isRefusal(stored) ? shown : { ...shown, recipient: stored.recipient });
  }

  @Operation('getWithdrawal')
  async getWithdrawal({ actor, path }: Call<'getWithdrawal'>): Promise<Answer> {
    const ask = { actor, saleId: path.id };
    const progress = await this.services.ask('get-withdrawal', ask);
    if (!isRefusal(progress) || progress.code !== 'INVALID_TRANSITION') return progress;
    // The order service hears of a withdrawal a moment after promotion has answered.
    const sale = await this.services.ask('get-sale', { ...ask, nowMs: this.clock.nowOrLocalMs() });
    return sale.ok && sale.value.state === 'WITHDRAWN'
      ? this.services.ask('get-withdrawal', { ...ask, withdrawn: true })
      : progress;
  }
}
