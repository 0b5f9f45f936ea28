import type { IncomingMessage } from 'node:http';
import { Injectable } from '@nestjs/common';
import { isFirstCome, merchantOf, type Refusal } from '@floodgate/contracts';
import { EarlyRefusal } from '../admission/admission.js';
import { RefusalReport } from '../admission/refusal-report.js';
import { DirectEndpoints } from '../direct/direct-endpoints.js';
import { DirectRequest } from '../direct/direct-request.js';
import { DirectRoute } from '../direct/direct-route.js';
import type { Arrival, RushRoute, Served } from '../direct/rush-route.js';
import { AttemptCounts } from '../figures/attempt-counts.js';
import { unreadableStatus } from '../http/readable-request.js';
import { StaffHosts } from '../identity/console-host.js';
import { tooManyAttempts } from '../reservation/reserve-items.js';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import { PlaceShopOrder } from './place-shop-order.js';

const shopOrders = new DirectRoute('placeShopOrder');

/** What an unvalidated body may have. */
interface Named {
  saleId?: unknown;
  customer?: { id?: unknown } | null;
}

/** Serves shops' orders before Fastify sees them, in the same line as buyers' own reservations. */
@Injectable()
export class ShopOrderRoute implements RushRoute {
  private readonly place: ReturnType<DirectEndpoints['of']>;

  constructor(
    endpoints: DirectEndpoints,
    placeShopOrder: PlaceShopOrder,
    report: RefusalReport,
    private readonly hosts: StaffHosts,
    private readonly catalogue: SaleCatalogue,
    private readonly early: EarlyRefusal,
    private readonly attempts: AttemptCounts,
  ) {
    const decided = (): void => endpoints.responses.backlog.decided();
    this.place = endpoints.of(
      shopOrders,
      (call) => placeShopOrder.place(call, decided),
      ({ actor, raw }, response) => {
        if (!response.ok && response.code === 'FORBIDDEN')
          report.noteForbidden(actor.accountId, shopOrders.operation.id, raw.url ?? '', Date.now());
      },
      (request) => this.refusalFromMemory(request),
    );
  }

  idOf(raw: IncomingMessage): string | null {
    return shopOrders.paramsOf(raw)?.['orderNumber'] ?? null;
  }

  lowPriorityOf(): null {
    return null;
  }

  serve({ raw, response, id: orderNumber }: Arrival, waitedMs: number): Served {
    if (unreadableStatus(raw) !== null || !shopOrders.hasPlainBody(raw)) return 'unusual';
    const request = new DirectRequest(raw, { orderNumber }, waitedMs);
    if (this.hosts.refusalForStaffPath(request)) return 'unusual';
    this.place(request, response);
    return 'read';
  }

  /** Most calls in a rush find the sale sold out. They get the answer that buyers get, which is prepared once for all of them. */
  private refusalFromMemory({ actor, body, waitedMs }: DirectRequest): Refusal | null {
    const { saleId, customer }: Named = body?.value ?? {};
    if (typeof saleId !== 'string' || typeof customer?.id !== 'string') return null;
    const document = this.catalogue.get(saleId);
    if (document?.merchantId !== merchantOf(actor) || !isFirstCome(document)) return null;
    const refusal = this.early.refusalForCustomer(
      saleId,
      customer.id,
      waitedMs === Infinity ? tooManyAttempts() : null,
    );
    if (refusal) this.attempts.count(saleId, refusal);
    return refusal;
  }
}
