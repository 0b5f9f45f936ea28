import { Controller } from '@nestjs/common';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import { Operation, type OperationResult, type Call, type writtenByHandler } from '../openapi/operation.decorator.js';
import { sendPrepared } from '../openapi/tagged-response.js';
import { isRefusal } from '../services.js';
import { SaleParts } from './sale-parts.js';

/** Serves the description and the stock of a sale. Requests in the usual form never come here: see `PublicReads`. */
@Controller()
export class SalePartsController {
  constructor(
    private readonly catalogue: SaleCatalogue,
    private readonly parts: SaleParts,
  ) {}

  @Operation('getSaleDescription')
  async getSaleDescription(call: Call<'getSaleDescription'>): Promise<OperationResult | typeof writtenByHandler> {
    const document = await this.catalogue.find(call.path.saleId);
    return isRefusal(document) ? document : sendPrepared(call, this.parts.description(document, call.query.revision));
  }

  @Operation('getSaleStock')
  async getSaleStock(call: Call<'getSaleStock'>): Promise<OperationResult | typeof writtenByHandler> {
    const document = await this.catalogue.find(call.path.saleId);
    if (isRefusal(document)) return document;
    const { itemIds } = call.query;
    const stock = await (itemIds ? this.parts.stockOfItems(document, new Set(itemIds)) : this.parts.stock(document));
    return stock.ok ? sendPrepared(call, stock.value) : stock;
  }
}
