import { Controller } from '@nestjs/common';
import {
  because,
  merchantOf,
  refuse,
  refuseField,
  type Cause,
  type Outcome,
  type Refusal,
  type SaleView,
} from '@floodgate/contracts';
import { PlatformClock } from '../../sale-cache/platform-clock.js';
import { Operation, type OperationResult, type Call } from '../../openapi/operation.decorator.js';
import { isRefusal, Services } from '../../services.js';

/** After this time a request is answered, even if codes are left. The caller repeats it until everything is done. */
const workMs = 10_000;
/** A sale in these states sells, or will sell soon. */
const sellingStates = new Set(['SUBMITTED', 'APPROVED', 'ARMED', 'OPEN', 'PAUSED']);
const overStates = new Set(['ENDED', 'WITHDRAWN']);

/** Removes and moves the codes that no buyer has. Asks promotion who owns the sale. */
@Controller()
export class UnsoldCodesController {
  constructor(
    private readonly services: Services,
    private readonly clock: PlatformClock,
  ) {}

  @Operation('removeCodes')
  async removeCodes(call: Call<'removeCodes'>): Promise<OperationResult> {
    const from = itemOf(call);
    const sale = await this.ownSale(call, from.saleId);
    if (!sale.ok) return sale;
    return repeat('removed', (part) => this.services.request('remove-codes', { actor: call.actor, ...from, part }));
  }

  /** Also moves codes of an item that was removed from its draft, so it does not check that the sale has the old item. */
  @Operation('moveCodes')
  async moveCodes(call: Call<'moveCodes'>): Promise<OperationResult> {
    const from = itemOf(call);
    const { to } = call.body;
    const sale = await this.ownSale(call, from.saleId);
    if (!sale.ok) return sale;
    if (sellingStates.has(sale.value.state))
      return refuse('INVALID_TRANSITION', 'codes-move-too-early', {
        state: sale.value.state,
      });
    const next = await this.ownSale(call, to.saleId);
    if (!next.ok && next.code !== 'NOT_FOUND') return next;
    const item = next.ok ? next.value.items.find(({ id }) => id === to.itemId) : undefined;
    if (!next.ok || !item) return refuse('NOT_FOUND', 'target-item-not-found');
    if (item.kind !== 'voucher') return wrongItem('target-is-no-voucher');
    if (overStates.has(next.value.state) && !next.value.waitlistUntil)
      return wrongItem(because('target-sale-over', { state: next.value.state }));
    if (to.itemId === from.itemId) return wrongItem('target-is-source');
    return repeat('moved', (part) => this.services.request('move-codes', { actor: call.actor, from, to, part }));
  }

  /**
   * Returns the sale if it belongs to the caller. A merchant with a staff role may read other sales, but has no codes
   * in them.
   */
  private async ownSale({ actor }: Call<'removeCodes' | 'moveCodes'>, saleId: string): Promise<Outcome<SaleView>> {
    const sale = await this.services.request('get-sale', { actor, saleId, nowMs: this.clock.nowOrLocalMs() });
    return sale.ok && sale.value.merchantId !== merchantOf(actor) ? refuse('NOT_FOUND', 'sale-not-found') : sale;
  }
}

const wrongItem = (cause: Cause) => refuseField('/to/itemId', cause);
const itemOf = ({ path }: Call<'removeCodes' | 'moveCodes'>) => ({ saleId: path.id, itemId: path.itemId });

/** Requests one part after the other, and adds up their counts. If a part is refused, the earlier parts stay done. */
async function repeat<Name extends 'removed' | 'moved'>(
  name: Name,
  request: (part: number) => Promise<({ isDone: boolean } & Record<Name, number>) | Refusal>,
): Promise<OperationResult> {
  const endMs = performance.now() + workMs;
  let count = 0;
  for (let part = 0; ; part++) {
    const response = await request(part);
    if (isRefusal(response)) return response;
    count += response[name];
    if (response.isDone || performance.now() > endMs)
      return { ok: true, value: { [name]: count, isDone: response.isDone } };
  }
}
