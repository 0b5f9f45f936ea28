import { refuseField } from '@floodgate/contracts';
import { Controller } from '@nestjs/common';
import { Operation, withReplayHeader, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';
import { Switches } from '../switches/switches.js';

/** Refunds and cancels single orders. */
@Controller()
export class SingleOrdersController {
  constructor(
    private readonly services: Services,
    private readonly switches: Switches,
  ) {}

  @Operation('refundOrder')
  async refundOrder({ actor, path, headers, body }: Call<'refundOrder'>): Promise<OperationResult> {
    const { amount, items, shipping } = body;
    const units = items ? undefined : body.units;
    if (shipping && (units ?? amount)) return refuseField('/shipping', 'refund-shipping-alone');
    if ([units, amount, items ?? shipping].filter(Boolean).length !== 1)
      return refuseField('', 'refund-subject-missing');
    const request = { ...body, units, itemUnits: items && body.units };
    const input = { actor, rid: path.id, key: headers['idempotency-key'] ?? '', dayMax: this.dayMax, ...request };
    const response = await this.services.request('refund-order', input);
    return response.ok ? withReplayHeader(response.value.refund, response.value.replayed) : response;
  }

  @Operation('settleBuyerWithdrawal')
  async settleBuyerWithdrawal({ actor, path, query, body }: Call<'settleBuyerWithdrawal'>): Promise<OperationResult> {
    const request = { ...body, actor, rid: path.id, dryRun: query.dryRun, dayMax: this.dayMax };
    const response = await this.services.request('settle-buyer-withdrawal', request);
    return response.ok ? withReplayHeader(response.value.settlement, response.value.replayed) : response;
  }

  @Operation('cancelBuyersOrder')
  cancelBuyersOrder({ actor, path, body }: Call<'cancelBuyersOrder'>): Promise<OperationResult> {
    return this.services.request('cancel-buyers-order', { ...body, actor, rid: path.id, dayMax: this.dayMax });
  }

  private get dayMax(): number {
    return this.switches.values['support.changes-per-day'];
  }
}
