import { Controller } from '@nestjs/common';
import { AttemptCounts } from '../figures/attempt-counts.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { itemsOnce } from './reservation-request.js';
import { ReserveItems } from './reserve-items.js';

/** Receives only the unusual reservations that the rush listener passes on to Fastify. */
@Controller()
export class ReservationController {
  constructor(
    private readonly reserveItems: ReserveItems,
    private readonly attempts: AttemptCounts,
  ) {}

  @Operation('createReservation', { rule: itemsOnce })
  async createReservation(call: Call<'createReservation'>): Promise<OperationResult> {
    const response = await this.reserveItems.reserve(call);
    this.attempts.count(call.path.saleId, response.ok ? null : response);
    return response;
  }
}
