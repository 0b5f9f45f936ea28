import { accept, placePseudonymsOf, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, RequestClient } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { notFound } from './draft/edit-sale.js';
import { SaleStore } from './sale.store.js';

/** The most that one `find-queue-places` takes. */
const pseudonymsAtOnce = 1_000;

/** Finds accounts in a waiting line, which has only pseudonyms. They follow from the sale's secret, which stays in this service. */
@Controller()
export class QueueLookupController {
  constructor(
    private readonly sales: SaleStore,
    private readonly client: RequestClient,
  ) {}

  @Answers('find-in-line')
  async find({ saleId, accountIds }: RequestOf<'find-in-line'>): Promise<ResponseOf<'find-in-line'>> {
    const sale = await this.sales.find(saleId);
    if (!sale) return notFound();
    const ofAccounts = accountIds.map((accountId) => placePseudonymsOf(sale, accountId));
    const wanted = [...new Set(ofAccounts.flat())];
    // The entries of a withdrawn sale get their closing email instead.
    const withEntries = sale.state !== 'WITHDRAWN';
    const inLine = new Set<string>();
    for (let at = 0; at < wanted.length; at += pseudonymsAtOnce) {
      const pseudonyms = wanted.slice(at, at + pseudonymsAtOnce);
      const found = await this.client.request('find-queue-places', { saleId, pseudonyms, withEntries });
      if (!found.ok) return found;
      if (found.value.pseudonyms === null) return accept({ accountIds: null });
      for (const pseudonym of found.value.pseudonyms) inLine.add(pseudonym);
    }
    return accept({ accountIds: accountIds.filter((_, at) => ofAccounts[at]!.some((one) => inLine.has(one))) });
  }
}
