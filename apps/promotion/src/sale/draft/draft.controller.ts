import { Controller } from '@nestjs/common';
import { accept, hasRight, merchantOf, refuse, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { keyedRequest } from '../keyed-request.js';
import { SaleStore } from '../sale.store.js';
import { DraftCodes } from './draft-codes.js';
import { checkEditor, notFound } from './edit-sale.js';
import { createdView, newDraft } from './new-draft.js';
import { readSaleInput } from './sale-input.js';

/** Lets merchants create and delete sales that were never approved. */
@Controller()
export class DraftController {
  constructor(
    private readonly sales: SaleStore,
    private readonly codes: DraftCodes,
  ) {}

  /**
   * Creates a draft for the merchant who sends the request. Refuses with `INVALID_REQUEST` and `errors`, `FORBIDDEN`,
   * or `IDEMPOTENCY_KEY_REUSED`.
   */
  @Answers('create-sale')
  async create({ actor, input, key }: RequestOf<'create-sale'>): Promise<ResponseOf<'create-sale'>> {
    if (!hasRight(actor, 'sell')) return notAMerchant();
    const content = readSaleInput(input, merchantOf(actor));
    if (!content.ok) return content;
    const request = keyedRequest(key, [actor.accountId, 'create-sale'], input);
    const stored = await this.sales.insert(newDraft(content.value, actor), request);
    return stored.ok ? accept(createdView(stored.value)) : stored;
  }

  /**
   * Deletes a draft or a rejected sale with its imported codes. Refuses with `FORBIDDEN`, `NOT_FOUND`, `UNAVAILABLE`, or
   * `INVALID_TRANSITION` and `state`.
   */
  @Answers('deleteSale')
  async delete({ actor, nowMs, path: { id: saleId } }: RequestOf<'deleteSale'>): Promise<ResponseOf<'deleteSale'>> {
    if (!hasRight(actor, 'sell')) return notAMerchant();
    const sale = await this.sales.find(saleId);
    if (!sale) return notFound();
    const editable = checkEditor(sale, actor, nowMs);
    if (!editable.ok) return editable;
    const removed = await this.codes.remove(sale, actor);
    return removed.ok
      ? this.sales.delete(saleId, actor.accountId, (current) => checkEditor(current, actor, nowMs))
      : removed;
  }
}

export const notAMerchant = () => refuse('FORBIDDEN', 'sales-need-merchant');
