import { Injectable } from '@nestjs/common';
import { refuse, type Refusal } from '@floodgate/contracts';
import { isRefusal, Services } from '../services.js';

/** The most searches at the same time, so that they do not slow down the database. */
const searchesMax = 16;
/** What a search has found is used again for this long. */
const keptMs = 2_000;

/** Finds sales by the words of buyers. Promotion has the index. */
@Injectable()
export class SaleSearch {
  private readonly responses = new Map<string, Promise<string[] | Refusal>>();
  private running = 0;

  constructor(private readonly services: Services) {}

  find(text: string, merchantId: string | null): Promise<string[] | Refusal> {
    const key = JSON.stringify([text, merchantId]);
    const known = this.responses.get(key);
    if (known) return known;
    if (this.running >= searchesMax) return Promise.resolve(refuse('OVERLOADED', 'too-many-searches'));
    const response = this.request(text, merchantId);
    this.responses.set(key, response);
    setTimeout(() => this.responses.delete(key), keptMs).unref();
    return response;
  }

  private async request(text: string, merchantId: string | null): Promise<string[] | Refusal> {
    this.running++;
    try {
      const found = await this.services.request('search-sales', { text, merchantId }, 2_000);
      return isRefusal(found) ? found : found.saleIds;
    } finally {
      this.running--;
    }
  }
}
