import { formatCount, formatMoney, type Schemas } from '@floodgate/client';
import type { SaleOverview } from '@floodgate/contracts/overview';
import { itemNameOf } from '@floodgate/contracts/products';
import type { ComponentChildren, JSX } from 'preact';
import type { Row } from '../../overview/overview-table.js';
import { useOverviewTexts } from '../../overview/overview-texts.js';
import { hasEnded } from '../../overview/use-overview.js';
import { useLanguage } from '../../parts/values.js';
import { smallSizeOf } from '../../pictures/thumbnail.js';
import { groupBy } from '../../spreadsheet/products/product-rows.js';
import { useSalesTexts } from '../sales-texts.js';
import { useDemandTexts } from './demand-texts.js';
import './size-grid.css';

type Item = Schemas['SaleItem'];
type Figure = readonly [name: 'waiting' | 'left' | 'awaitingPayment' | 'paid', label: string];

interface Props {
  items: readonly Item[];
  /** Absent while the sale has no figures. Each size then shows its planned units. */
  rows?: readonly Row[];
  overview?: SaleOverview | null;
  productsMax?: number;
  /** A link to more detail. */
  children: ComponentChildren;
}

/** One tile per size, grouped by product. Sizes with more people waiting than units in stock stand out. */
export function SizeGrid({ items, rows, overview, productsMax, children }: Props): JSX.Element {
  const t = useOverviewTexts();
  const { unpaid, missed } = useDemandTexts();
  const { products: title } = useSalesTexts();
  const products = [...groupBy(items, ({ product, id }) => (product ? `of ${product}` : id)).values()].slice(
    0,
    productsMax,
  );
  const byId = new Map(rows?.map((row) => [row.itemId, row]));
  const offered = new Map(overview?.items.map(({ itemId, units }) => [itemId, units]));
  const all: Figure[] = [
    ['waiting', overview && hasEnded(overview) ? missed : t.figures.waiting],
    ['left', t.figures.left],
    ['awaitingPayment', unpaid],
    ['paid', t.figures.paid],
  ];
  const figures = all.filter(([name]) => name === 'left' || rows?.some((row) => row[name]));
  return (
    <section class="card size-grid">
      <div class="card-head">
        <h2>{rows ? t.title : title}</h2>
        {children}
      </div>
      {products.map((variants) => (
        <div key={variants[0]!.id} class="size-product">
          <Product variants={variants} offered={offered} />
          {(rows || variants.length > 1) && (
            <ul>
              {variants.map((item) => (
                <Size key={item.id} item={item} row={byId.get(item.id)} figures={figures} />
              ))}
            </ul>
          )}
        </div>
      ))}
    </section>
  );
}

/** @param offered the units that the sale has offered of each item, which replace the planned ones */
function Product({
  variants,
  offered,
}: {
  variants: readonly Item[];
  offered: ReadonlyMap<string, number>;
}): JSX.Element {
  const t = useDemandTexts();
  const language = useLanguage();
  const first = variants[0]!;
  const picture = variants.find(({ imageUrl }) => imageUrl)?.imageUrl;
  const prices = variants.map(({ price }) => price).toSorted((a, b) => a.amount - b.amount);
  const range = new Set([prices[0]!, prices.at(-1)!].map((price) => formatMoney(price, language)));
  return (
    <div class="item">
      {picture && <img srcset={smallSizeOf(picture)} src={picture} alt="" loading="lazy" width="40" height="40" />}
      <div>
        <h3 dir="auto">{first.product ?? itemNameOf(first)}</h3>
        <small>
          <span class="amount">{[...range].join(' – ')}</span> ·{' '}
          {t.units(variants.reduce((sum, { id, quota }) => sum + (offered.get(id) ?? quota), 0))}
        </small>
      </div>
    </div>
  );
}

function Size({ item, row, figures }: { item: Item; row: Row | undefined; figures: Figure[] }): JSX.Element {
  const t = useDemandTexts();
  const size = item.product && (item.options?.map(({ value }) => value).join(' / ') || item.title);
  return (
    <li class={(row?.waiting ?? 0) > (row?.left ?? 0) ? 'is-short' : undefined}>
      {size && <b dir="auto">{size}</b>}
      {row ? (
        <dl>
          {figures.map(([name, label]) => (
            <div key={name} class={`is-${name}`}>
              <dt>{label}</dt>
              <dd>{formatCount(row[name] ?? 0)}</dd>
            </div>
          ))}
        </dl>
      ) : (
        <small>{t.units(item.quota)}</small>
      )}
    </li>
  );
}
