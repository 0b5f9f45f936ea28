import { accept, pseudonymOf, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, RequestClient } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { notFound } from './draft/edit-sale.js';
import { SaleStore } from './sale.store.js';

/** Finds accounts in a waiting line, which has only pseudonyms. They follow from the sale's secret, which stays in this service. */
@Controller()
export class WaitingLineController {
  constructor(
    private readonly sales: SaleStore,
    private readonly client: RequestClient,
  ) {}

  @Answers('find-in-line')
  async find({ saleId, accountIds }: RequestOf<'find-in-line'>): Promise<ResponseOf<'find-in-line'>> {
    const sale = await this.sales.find(saleId);
    if (!sale) return notFound();
    const accounts = new Map(accountIds.map((accountId) => [pseudonymOf(sale.ridSecret, accountId), accountId]));
    const found = await this.client.request('find-line-places', { saleId, pseudonyms: [...accounts.keys()] });
    if (!found.ok) return found;
    const { pseudonyms } = found.value;
    return accept({ accountIds: pseudonyms && pseudonyms.map((pseudonym) => accounts.get(pseudonym)!) });
  }
}
