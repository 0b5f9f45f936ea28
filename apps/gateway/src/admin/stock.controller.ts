import { Controller } from '@nestjs/common';
import { fieldError, refuse, type Actor, type Refusal, type FieldError } from '@floodgate/contracts';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import { Operation, withReplayHeader, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';

const checkDelta = (body: { delta?: unknown } | null): FieldError[] =>
  body?.delta === 0 ? [fieldError('/delta', 'zero-not-allowed')] : [];

@Controller()
export class StockController {
  constructor(
    private readonly services: Services,
    private readonly clock: PlatformClock,
    private readonly catalogue: SaleCatalogue,
  ) {}

  @Operation('changeStock', { rule: checkDelta })
  async changeStock({ actor, path, headers, body }: Call<'changeStock'>): Promise<OperationResult> {
    const { id: saleId, itemId } = path;
    const request = { actor, saleId, itemId, key: headers['idempotency-key'] ?? '', nowMs: this.clock.nowOrLocalMs() };
    const changed = await this.services.request('change-stock', { ...request, ...body });
    if (!changed.ok)
      return changed.code === 'NOT_FOUND' ? this.notFound(changed, actor, path) : withUnknownOutcome(changed);
    // This gateway knows the new stock before it answers, so that the caller's next request sees it.
    this.catalogue.stockChanged({ saleId, items: [changed.value.change] });
    return withReplayHeader(changed.value.change, changed.value.replayed);
  }

  /** Finds the exact refusal: the order service knows only armed sales, but promotion also knows sales before that. */
  private async notFound(
    refusal: Refusal,
    actor: Actor,
    { id: saleId, itemId }: Call<'changeStock'>['path'],
  ): Promise<Refusal> {
    const sale = await this.services.request('get-sale', { actor, saleId, nowMs: this.clock.nowOrLocalMs() });
    if (!sale.ok) return sale;
    if (!sale.value.items.some(({ id }) => id === itemId)) return refusal;
    return refuse('INVALID_TRANSITION', 'stock-not-changeable', {
      state: sale.value.state,
    });
  }
}

/** Adds that the outcome is unknown if no response came. The client learns it by repeating the request with the same key. */
const withUnknownOutcome = (refusal: Refusal): Refusal =>
  refusal.code === 'UNAVAILABLE' && refusal.extra?.['outcome'] === undefined
    ? { ...refusal, extra: { ...refusal.extra, outcome: 'unknown' } }
    : refusal;
