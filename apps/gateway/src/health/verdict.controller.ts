import { accept, hasRight, maySeeSale, refuse, seesAllSales, type Health } from '@floodgate/contracts';
import { InternalRoutes } from '@floodgate/platform';
import { Controller, Inject } from '@nestjs/common';
import { gatewayConfigToken, type GatewayConfig } from '../config.js';
import { Operation, type Call, type OperationResult } from '../openapi/operation.decorator.js';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import { HealthMonitor } from './health-monitor.js';

/** Serves the health verdict, and shows each caller only as much as they may know. */
@Controller()
export class VerdictController {
  constructor(
    @Inject(gatewayConfigToken) private readonly config: GatewayConfig,
    private readonly monitor: HealthMonitor,
    private readonly catalogue: SaleCatalogue,
    routes: InternalRoutes,
  ) {
    routes.get('/health', async () => {
      const verdict = await monitor.settled();
      return verdict ? { status: 200, body: verdict.forOperators() } : { status: 503, body: { error: 'no verdict' } };
    });
  }

  @Operation('getHealth')
  async getHealth({ actor, query }: Call<'getHealth'>): Promise<OperationResult<Health>> {
    const verdict = await (query.wait ? this.monitor.settled() : this.monitor.current());
    if (!verdict) return refuse('UNAVAILABLE', 'service-unavailable');
    if (hasRight(actor, 'operate')) return accept(verdict.forOperators());
    const isVisible = (saleId: string): boolean => {
      const sale = this.catalogue.get(saleId);
      return sale !== undefined && maySeeSale(actor, sale);
    };
    return accept(verdict.forSales(isVisible, seesAllSales(actor)));
  }

  @Operation('getStaffLoginStatus')
  async getStaffLoginStatus(): Promise<OperationResult> {
    if (!this.config.STAFF_MAIL_LOGIN) return refuse('NOT_FOUND', 'staff-login-off');
    return accept({ state: (await this.monitor.current())?.staffLogin ?? 'unknown' });
  }
}
