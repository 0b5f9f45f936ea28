import {
  accept,
  hasRight,
  merchantOf,
  refuse,
  type ResponseOf,
  type RequestOf,
  type Schema,
} from '@floodgate/contracts';
import { Answers, unlessSilent } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import type { Sale } from '../sale.js';
import { SaleStore } from '../sale.store.js';
import { saleView } from '../sale-view.js';
import { SaleUnits } from '../units/sale-units.js';

const productsMax = 10;
/** A search reads no more than this, so that a word without a match cannot keep the service busy. */
const salesReadMax = 500;
const itemsReadMax = 25_000;
const salesPerPage = 20;

interface Found {
  name: string;
  sale: Sale;
  items: Sale['items'];
}

const folded = (text: string): string => text.normalize('NFKC').toLowerCase();

/** Finds the products of a merchant's earlier sales, so that a new sale can use them again. */
@Controller()
export class EarlierProductsController {
  constructor(
    private readonly sales: SaleStore,
    private readonly units: SaleUnits,
  ) {}

  @Answers('listEarlierProducts')
  async list({ actor, nowMs, query }: RequestOf<'listEarlierProducts'>): Promise<ResponseOf<'listEarlierProducts'>> {
    if (!hasRight(actor, 'sell')) return refuse('FORBIDDEN', 'shop-needs-merchant');
    const bySale = Map.groupBy(await this.find(merchantOf(actor), query, nowMs), ({ sale }) => sale);
    const products = await Promise.all([...bySale].map(([sale, found]) => this.describe(sale, found, nowMs)));
    return accept({ items: products.flat() });
  }

  private async find(
    merchantId: string,
    query: RequestOf<'listEarlierProducts'>['query'],
    nowMs: number,
  ): Promise<Found[]> {
    const { search = '', kind = null } = query;
    const words = folded(search).split(/\s+/);
    const seen = new Set<string>();
    const found: Found[] = [];
    for await (const sale of this.newestSales(merchantId, nowMs)) {
      const ofKind = sale.items.filter((item) => kind === null || item.kind === kind);
      for (const [name, items] of Map.groupBy(ofKind, (item) => item.product ?? item.title)) {
        const text = folded([name, ...items.flatMap(({ title, skuId }) => [title, skuId])].join('\n'));
        if (seen.has(folded(name)) || !words.every((word) => text.includes(word))) continue;
        seen.add(folded(name));
        // Items without options may have the same title, but they are no variants of each other.
        const own = items.filter((item) => item === items[0] || (item.product && items[0]?.product));
        found.push({ name, sale, items: own });
        if (found.length === productsMax) return found;
      }
    }
    return found;
  }

  private async describe(sale: Sale, found: readonly Found[], nowMs: number): Promise<Schema<'EarlierProduct'>[]> {
    const units = await unlessSilent(this.units.of(sale));
    return found.map(({ name, items }) => ({
      name,
      saleId: sale.id,
      saleTitle: sale.title,
      variants: saleView({ ...sale, items, proposal: undefined }, nowMs).items,
      ...(units && { left: items.map((item) => units[sale.items.indexOf(item)]!.left) }),
    }));
  }

  private async *newestSales(merchantId: string, nowMs: number): AsyncGenerator<Sale> {
    let cursor: string | null = null;
    let salesRead = 0;
    let itemsRead = 0;
    do {
      const { sales, next } = await this.sales.page({ merchantId, nowMs }, cursor, salesPerPage);
      yield* sales;
      cursor = next;
      salesRead += sales.length;
      itemsRead += sales.reduce((sum, { items }) => sum + items.length, 0);
    } while (cursor !== null && salesRead < salesReadMax && itemsRead < itemsReadMax);
  }
}
