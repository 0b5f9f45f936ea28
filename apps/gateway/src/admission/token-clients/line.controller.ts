import { Controller } from '@nestjs/common';
import { SaleCatalogue } from '../../sale-cache/sale-catalogue.js';
import {
  Operation,
  type OperationResult,
  type Call,
  type writtenByHandler,
} from '../../openapi/operation.decorator.js';
import { sendPrepared } from '../../openapi/tagged-response.js';
import { isRefusal } from '../../services.js';
import { LineResponses } from './line-responses.js';

/** Shows buyers the waiting line of a sale. Requests in the usual form never come here: see `PublicReads`. */
@Controller()
export class LineController {
  constructor(
    private readonly catalogue: SaleCatalogue,
    private readonly lineResponses: LineResponses,
  ) {}

  @Operation('getSaleLine')
  async getSaleLine(call: Call<'getSaleLine'>): Promise<OperationResult | typeof writtenByHandler> {
    const document = await this.catalogue.find(call.path.saleId);
    if (isRefusal(document)) return document;
    const response = await this.lineResponses.of(document);
    return response.ok ? sendPrepared(call, response.value) : response;
  }
}
