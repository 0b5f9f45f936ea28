import { isRaffle, type Schemas } from '@floodgate/client';
import type { SaleOverview } from '@floodgate/contracts/overview';
import { productCountOf } from '@floodgate/contracts/products';
import type { JSX } from 'preact';
import { Items, rowsOf } from '../../live/items.js';
import type { LiveSale } from '../../live/live-sale.js';
import { OverviewTable } from '../../overview/overview-table.js';
import { useResultColumns } from '../../result/result-columns.js';
import { SizeGrid } from '../demand/size-grid.js';
import { useRaffleColumns, useSaleRaffle } from '../raffle/sale-raffle.js';
import { tabAddress, type SaleProps } from './sale-props.js';
import { useWorkspaceTexts } from './workspace-texts.js';

/** A larger sale gets the table, which can be searched and sorted. */
const gridMax = { products: 12, items: 150 };

interface Props extends SaleProps {
  figures: SaleOverview | null;
  live: LiveSale | null;
  result: Schemas['SaleResult'] | null;
}

/** Stock and demand: a grid of sizes per product, or a table with every figure. */
export function SaleStock(props: Props): JSX.Element {
  const t = useWorkspaceTexts();
  const { sale, place, figures, live } = props;
  const products = productCountOf(sale.items);
  const fits = products <= gridMax.products && sale.items.length <= gridMax.items;
  const direct = figures?.total.entered ? null : live;
  const rows = direct ? rowsOf(direct.items, direct, figures) : figures?.items;
  if (!rows?.length)
    return (
      <SizeGrid items={sale.items} productsMax={gridMax.products}>
        <a href={tabAddress(sale, 'products')}>{t.allProducts(products)}</a>
      </SizeGrid>
    );
  const hasGrid = fits && products < sale.items.length;
  if (hasGrid && place.query['stock'] !== 'table')
    return (
      <SizeGrid items={sale.items} rows={rows} overview={figures}>
        <a href={place.link({ stock: 'table' })}>{t.asTable}</a>
      </SizeGrid>
    );
  return (
    <>
      {direct ? <Items sale={direct} overview={figures} /> : <Table {...props} />}
      {hasGrid && <a href={place.link({ stock: null })}>{t.asGrid}</a>}
    </>
  );
}

function Table({ sale, figures, result }: Props): JSX.Element {
  const raffle = useSaleRaffle(sale);
  const columns = [...useResultColumns(isRaffle(sale) ? null : result, figures), ...useRaffleColumns(raffle.value)];
  const skuIds = new Map(sale.items.map(({ id, skuId }) => [id, skuId]));
  const rows = figures?.items.map((item) => ({ ...item, skuId: skuIds.get(item.itemId) })) ?? [];
  return <OverviewTable overview={figures} rows={rows} more={columns} />;
}
