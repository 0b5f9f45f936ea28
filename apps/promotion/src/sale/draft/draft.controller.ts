import { Controller } from '@nestjs/common';
import { hasRight, refuse, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { SaleStore } from '../sale.store.js';
import { DraftCodes } from './draft-codes.js';
import { checkEditor, notFound } from './edit-sale.js';
import { LostData } from './lost-data.js';

/** Lets merchants delete sales that were never approved. */
@Controller()
export class DraftController {
  constructor(
    private readonly sales: SaleStore,
    private readonly codes: DraftCodes,
    private readonly lostData: LostData,
  ) {}

  /**
   * Deletes a draft or a rejected sale, and with `discardImports` its imported codes. Refuses with `FORBIDDEN`, `NOT_FOUND`,
   * `UNAVAILABLE`, or `INVALID_TRANSITION` and `state`.
   */
  @Answers('deleteSale')
  async delete({
    actor,
    nowMs,
    path: { id: saleId },
    query,
  }: RequestOf<'deleteSale'>): Promise<ResponseOf<'deleteSale'>> {
    if (!hasRight(actor, 'sell')) return notAMerchant();
    const sale = await this.sales.find(saleId);
    if (!sale) return notFound();
    const editable = checkEditor(sale, actor, nowMs);
    if (!editable.ok) return editable;
    const refusal = query.discardImports ? null : await this.lostData.refuseDeletion(sale);
    if (refusal) return refusal;
    const removed = await this.codes.remove(sale, actor);
    return removed.ok
      ? this.sales.delete(saleId, actor.accountId, (current) => checkEditor(current, actor, nowMs))
      : removed;
  }
}

export const notAMerchant = () => refuse('FORBIDDEN', 'sales-need-merchant');
