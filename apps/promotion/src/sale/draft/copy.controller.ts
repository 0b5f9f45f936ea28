import { accept, hasRight, refuseField, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, RequestClient } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { keyedRequest } from '../keyed-request.js';
import { SaleStore } from '../sale.store.js';
import { isOwner } from '../sale-transitions.js';
import { RemainingStock } from '../selling/remaining-stock.js';
import { SaleUnits } from '../units/sale-units.js';
import { sharingStock } from '../units/shared-stock.js';
import { notAMerchant } from './draft.controller.js';
import { notFound } from './edit-sale.js';
import { keepExclusions, needsExclusions } from './kept-exclusions.js';
import { LostData } from './lost-data.js';
import { copiedContent, createdView, newDraft } from './new-draft.js';

/** Copies sales, for merchants who sell every week. */
@Controller()
export class CopyController {
  constructor(
    private readonly sales: SaleStore,
    private readonly lostData: LostData,
    private readonly units: SaleUnits,
    private readonly remainingStock: RemainingStock,
    private readonly client: RequestClient,
  ) {}

  /**
   * Makes a draft with everything that the merchant has set in the sale, but with new times. Refuses with `NOT_FOUND`,
   * `UNAVAILABLE`, and like `create-sale`.
   */
  @Answers('copy-sale')
  async copy({
    actor,
    saleId,
    opensAt,
    closesAt,
    collectBy,
    entriesCloseAt,
    waitlistEndsAt,
    units,
    keepExclusions: isWanted,
    key,
  }: RequestOf<'copy-sale'>): Promise<ResponseOf<'copy-sale'>> {
    if (!hasRight(actor, 'sell')) return notAMerchant();
    const original = await this.sales.find(saleId);
    if (!original || !isOwner(original, actor)) return notFound();
    const times = {
      opensAt,
      closesAt,
      ...(collectBy === undefined ? {} : { collectBy }),
      ...(entriesCloseAt && { entriesCloseAt }),
      ...(waitlistEndsAt && { waitlistEndsAt }),
    };
    if (units === undefined && original.isCopied) return refuseField('/units', 'units-choice-required');
    // A copy of a copy that is still waiting for its units has none of its own either.
    const isShared = units === undefined ? Boolean(original.stockOf) : units === 'left';
    const counted = isShared ? await this.units.of(original) : undefined;
    if (counted === null) return refuseField('/units', 'units-purged');
    const content = copiedContent(
      original,
      times,
      counted?.map(({ left }) => left),
    );
    if (!content.ok) return content;
    const choices = [...Object.values(times), ...(counted ? ['left'] : [])];
    const request = keyedRequest(key, [actor.accountId, 'copy-sale', saleId], choices);
    const draft = newDraft(content.value, actor, original);
    const excludes = await needsExclusions(this.client, saleId, draft.id, isWanted);
    if (!excludes.ok) return excludes;
    const stored = await this.sales.insert(isShared ? sharingStock(draft, original) : draft, request);
    if (!stored.ok) return stored;
    const view = createdView(stored.value);
    const failure = excludes.value && (await keepExclusions(this.client, actor, saleId, [view.id]));
    if (failure) return failure;
    const warnings = [
      ...(view.warnings ?? []),
      ...(await this.remainingStock.warnings(stored.value.sale, Date.now())),
      ...(await this.lostData.notCopied(original)),
    ];
    return accept({ ...view, ...(warnings.length > 0 ? { warnings } : {}) });
  }
}
