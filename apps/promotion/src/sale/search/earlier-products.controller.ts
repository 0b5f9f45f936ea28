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
import type { Sale, SaleItem } from '../sale.js';
import { SaleStore } from '../sale.store.js';
import { saleView } from '../sale-view.js';
import { SaleUnits } from '../units/sale-units.js';
import { productNameOf, SaleProducts } from './sale-products.store.js';

const productsMax = 10;

/** Finds the products of a merchant's earlier sales, so that a new sale can use them again. */
@Controller()
export class EarlierProductsController {
  constructor(
    private readonly sales: SaleStore,
    private readonly products: SaleProducts,
    private readonly units: SaleUnits,
  ) {}

  @Answers('listEarlierProducts')
  async list({ actor, nowMs, query }: RequestOf<'listEarlierProducts'>): Promise<ResponseOf<'listEarlierProducts'>> {
    if (!hasRight(actor, 'sell')) return refuse('FORBIDDEN', 'shop-needs-merchant');
    const kind = query.kind ?? null;
    const found = await this.products.find(merchantOf(actor), query.search ?? '', kind, productsMax);
    const products = await Promise.all(
      [...Map.groupBy(found, ({ saleId }) => saleId)].map(async ([saleId, ofSale]) => {
        const sale = await this.sales.find(saleId);
        // A draft may have been changed or deleted since the search.
        const firsts = ofSale.flatMap(({ item }) => sale?.items[item] ?? []);
        return sale ? this.describe(sale, firsts, kind, nowMs) : [];
      }),
    );
    return accept({ items: products.flat() });
  }

  /** @param firsts the first item of each product */
  private async describe(
    sale: Sale,
    firsts: readonly SaleItem[],
    kind: SaleItem['kind'] | null,
    nowMs: number,
  ): Promise<Schema<'EarlierProduct'>[]> {
    const units = await unlessSilent(this.units.of(sale));
    return firsts.map((first) => {
      // Items without options may have the same title, but they are no variants of each other.
      const items = first.product
        ? sale.items.filter((item) => item.product === first.product && (kind === null || item.kind === kind))
        : [first];
      return {
        name: productNameOf(first),
        saleId: sale.id,
        saleTitle: sale.title,
        variants: saleView({ ...sale, items, proposal: undefined }, nowMs).items,
        ...(units && { left: items.map((item) => units[sale.items.indexOf(item)]!.left) }),
      };
    });
  }
}
