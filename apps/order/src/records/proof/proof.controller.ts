import { accept, refuse, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { noSuchSale } from '../../stock/sale/sale.store.js';
import { SaleExporter } from './sale-exporter.js';

/** Requests of the gateway for auditors; the gateway has checked their role. */
@Controller()
export class ProofController {
  constructor(private readonly exporter: SaleExporter) {}

  @Answers('exportSale')
  async exportSale({ path: { id: saleId }, query }: RequestOf<'exportSale'>): Promise<ResponseOf<'exportSale'>> {
    const { cursor = null } = query;
    if (cursor === null) {
      const first = await this.exporter.make(saleId);
      return first ? accept(first) : noSuchSale();
    }
    const page = await this.exporter.page(saleId, cursor);
    return page ? accept(page) : refuse('NOT_FOUND', 'export-page-not-found');
  }
}
