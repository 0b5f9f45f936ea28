import { Controller } from '@nestjs/common';
import { accept, type ResponseOf as OperationResponse, type Refusal } from '@floodgate/contracts';
import { cachedFor } from '../http/caching.js';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { isRefusal, Services } from '../services.js';

/** Each visitor of a sale asks, so the order service's response is reused for this long. */
const reusedMs = 60_000;
/** A failure is reused too, so that a crowd sends few requests to a service that is away. */
const failureReusedMs = 5_000;

interface Cached {
  response: Promise<OperationResponse<'list-payment-providers'> | Refusal>;
  untilMs: number;
}

/** The means of payment of a sale, which buyers must know before they order. */
@Controller()
export class PaymentProvidersController {
  private readonly byCurrency = new Map<string, Cached>();

  constructor(
    private readonly catalogue: SaleCatalogue,
    private readonly services: Services,
  ) {}

  @Operation('listPaymentProviders')
  async listPaymentProviders({ path }: Call<'listPaymentProviders'>): Promise<OperationResult> {
    const sale = await this.catalogue.find(path.saleId);
    if (isRefusal(sale)) return sale;
    const isPaidHere = sale.collectByMs === undefined && sale.payment !== 'shop';
    const response = isPaidHere ? await this.providersFor(sale.currency) : { providers: [] };
    return isRefusal(response) ? response : { ...accept(response), headers: cachedFor(60) };
  }

  private async providersFor(currency: string): Cached['response'] {
    const known = this.byCurrency.get(currency);
    if (known && performance.now() < known.untilMs) return known.response;
    const response = this.services.request('list-payment-providers', { currency });
    const cached = { response, untilMs: performance.now() + reusedMs };
    this.byCurrency.set(currency, cached);
    if (isRefusal(await response)) cached.untilMs = performance.now() + failureReusedMs;
    return response;
  }
}
