import type { IncomingMessage } from 'node:http';
import { Injectable } from '@nestjs/common';
import { AttemptCounts } from '../figures/attempt-counts.js';
import { DirectEndpoints } from '../direct/direct-endpoints.js';
import { DirectRequest } from '../direct/direct-request.js';
import type { Arrival, RushRoute, Served } from '../direct/rush-route.js';
import { EarlyRefusal } from '../admission/admission.js';
import { rawHeader, requestId, unreadableStatus } from '../http/readable-request.js';
import { Switches } from '../switches/switches.js';
import { reservations } from './reservation-request.js';
import { ReserveItems, tooManyAttempts } from './reserve-items.js';

/**
 * Serves reservations before Fastify sees them. Refuses them unread while the sale sells nothing, or if they waited too
 * long.
 */
@Injectable()
export class ReservationRoute implements RushRoute {
  private readonly reserve: ReturnType<DirectEndpoints['of']>;

  constructor(
    private readonly endpoints: DirectEndpoints,
    private readonly early: EarlyRefusal,
    private readonly switches: Switches,
    private readonly reserveItems: ReserveItems,
    private readonly attempts: AttemptCounts,
  ) {
    const { backlog } = endpoints.responses;
    this.reserve = endpoints.of(
      reservations,
      async (call) => {
        const response = await reserveItems.reserve(call);
        if (response.ok) backlog.decided();
        return response;
      },
      ({ params }, response) => attempts.count(params['saleId']!, response.ok ? null : response),
    );
  }

  /** Attempts that are not sent to seckill yet. */
  get waitingForSeckill(): number {
    return this.reserveItems.waitingCount;
  }

  idOf(raw: IncomingMessage): string | null {
    return reservations.saleIdOf(raw);
  }

  lowPriorityOf(): null {
    return null;
  }

  serve({ raw, response, id: saleId }: Arrival, waitedMs: number): Served {
    if (!this.switches.values['reservations.enabled'] || unreadableStatus(raw) !== null) return 'unusual';
    const late = waitedMs === Infinity ? tooManyAttempts() : null;
    const refusal = this.early.refusalFor(saleId, rawHeader(raw.rawHeaders, 'authorization'), late);
    if (refusal) {
      this.attempts.count(saleId, refusal);
      this.endpoints.responses.refuse(raw, response, refusal, requestId(raw));
      return 'refused';
    }
    if (!reservations.hasPlainBody(raw)) return 'unusual';
    // The waiting time of a late request that may be a replay is reset to 0: otherwise the queue to seckill would
    // refuse it.
    this.reserve(new DirectRequest(raw, { saleId }, late ? 0 : waitedMs), response);
    return 'read';
  }
}
