import { Controller } from '@nestjs/common';
import { isRaffle, refuse, type ItemQuantity, type Refusal, type SaleDocument } from '@floodgate/contracts';
import { Sales } from '../sale-cache/sales.js';
import { Eligibility } from '../entry/eligibility.js';
import { refusalAt } from '../entry/gates.js';
import { ClientAddresses } from '../limits/client-address.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { Services, isRefusal } from '../services.js';
import { LineNumbers } from './line-numbers.js';
import { itemsOnce, refusalForCurrency } from './reservation-request.js';

/** Puts buyers on the waitlist for units that come back, in sales that give these units to a list. */
@Controller()
export class WaitlistController {
  constructor(
    private readonly sales: Sales,
    private readonly eligibility: Eligibility,
    private readonly addresses: ClientAddresses,
    private readonly services: Services,
    private readonly lineNumbers: LineNumbers,
  ) {}

  /** The same people may join the waitlist as may buy. The order service checks the limits and the total. */
  @Operation('createWish', { rule: itemsOnce })
  async createWish({ path, body, actor, request }: Call<'createWish'>): Promise<OperationResult> {
    const document = await this.sales.catalogue.find(path.saleId);
    if (isRefusal(document)) return document;
    const { items, maxTotal } = body;
    const refusal = refusalForCurrency(document, maxTotal) ?? (await this.refusal(document, actor.accountId, items));
    if (refusal) return refusal;
    const line = await this.lineNumbers.find(document, actor.accountId, body.entryToken);
    if (!line.ok) return line;
    const { saleId, limits, ridSecret } = document;
    const ipHash = limits.perIp === null ? '' : this.addresses.hashOf(request, ridSecret);
    return this.services.request('make-wish', {
      saleId,
      accountId: actor.accountId,
      line: line.value,
      ipHash,
      items,
      maxTotal: maxTotal?.amount,
    });
  }

  private async refusal(
    document: SaleDocument,
    accountId: string,
    items: readonly ItemQuantity[],
  ): Promise<Refusal | null> {
    if (isRaffle(document)) return refuse('NO_WISHES', 'raffle-has-no-waitlist');
    if (document.returns !== 'list') return refuse('NO_WISHES', 'sale-has-no-waitlist');
    const notReady = await this.eligibility.ready(document, accountId);
    if (notReady) return notReady;
    const eligible = this.eligibility.check(document, accountId);
    if (eligible !== 'clear') return refusalAt(eligible);
    const unknown = items.find(({ itemId }) => !document.items.some((item) => item.itemId === itemId));
    if (unknown) return refuse('ITEM_NOT_FOUND', 'item-not-in-sale', { itemId: unknown.itemId });
    return this.sales.refusalForWaitlist(document, items);
  }
}
