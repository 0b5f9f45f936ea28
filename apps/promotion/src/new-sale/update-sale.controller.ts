import type { RequestOf, ResponseOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SaleEditor } from '../sale/change/sale-editor.js';
import { checkEditor, isRunningFor } from '../sale/draft/edit-sale.js';
import { SaleStore } from '../sale/sale.store.js';
import { completeAdditions } from './complete-additions.js';
import { ShopFactsReader } from './shop-facts.reader.js';

/** Changes sales, with the shop's defaults for whatever a patch adds. */
@Controller()
export class UpdateSaleController {
  constructor(
    private readonly sales: SaleStore,
    private readonly shopFacts: ShopFactsReader,
    private readonly editor: SaleEditor,
  ) {}

  @Answers('update-sale')
  async update(request: RequestOf<'update-sale'>): Promise<ResponseOf<'update-sale'>> {
    return this.editor.update({ ...request, patch: await this.completedPatch(request) });
  }

  @Answers('preview-sale-update')
  async preview(request: RequestOf<'preview-sale-update'>): Promise<ResponseOf<'preview-sale-update'>> {
    return this.editor.previewUpdate({ ...request, patch: await this.completedPatch(request) });
  }

  private async completedPatch({ actor, saleId, patch, nowMs }: RequestOf<'preview-sale-update'>): Promise<unknown> {
    const sale = await this.sales.find(saleId);
    const mayAdd = sale && (checkEditor(sale, actor, nowMs).ok || (isRunningFor(sale, actor, nowMs) && !sale.isCopied));
    if (!mayAdd) return patch;
    return completeAdditions(patch, sale, await this.shopFacts.read(sale.merchantId, false));
  }
}
