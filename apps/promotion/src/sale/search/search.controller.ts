import type { ResponseOf, RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SaleWords } from './sale-words.store.js';

/** Finds sales for the public list. */
@Controller()
export class SearchController {
  constructor(private readonly words: SaleWords) {}

  @Answers('search-sales')
  async search({ text, merchantId }: RequestOf<'search-sales'>): Promise<ResponseOf<'search-sales'>> {
    return { saleIds: await this.words.find(text, merchantId) };
  }
}
