import type { Variants } from '@floodgate/client';
import type { JSX } from 'preact';
import { useWords } from '../../texts/words.js';
import type { Buying } from '../product/buy-row.js';
import { findItems } from './find-items.js';
import { ProductCard } from './product-card.js';
import { ProductTile } from './product-tile.js';

/** The most products that are added at once, because thousands would block a phone for seconds. A grid never has more. */
const pageSize = 48;
/** More products get a search, and smaller photos. */
export const fewProducts = 12;

/** What the buyer has typed, and how many pages of the list are shown. It outlasts a visit to a product. */
export interface Search {
  text: string;
  pages: number;
}

interface Props extends Buying {
  products: Variants[];
  pictureBase: string;
  search: Search;
  onSearch: (search: Search) => void;
}

/** The products of a sale: a grid of large photos, or a compact list if there are too many for that. */
export function ProductList({ products, search, onSearch, ...props }: Props): JSX.Element {
  const { t } = useWords();
  const { text, pages } = search;
  const matches = text ? new Set(findItems(props.sale.items, text)) : null;
  const found = matches ? products.filter((variants) => variants.some((item) => matches.has(item))) : products;
  const count = products.length;
  const columns = count > fewProducts ? 4 : count === 2 || count === 4 ? 2 : 3;
  // On a phone, the first photo of an odd number fills its row, and so do both of two.
  const wide = count === 2 ? 2 : count > fewProducts ? 0 : count % 2;
  return (
    <>
      {count > fewProducts && (
        <div class="find row">
          <input
            type="search"
            aria-label={t.find}
            placeholder={t.find}
            value={text}
            onInput={({ currentTarget }) => onSearch({ pages, text: currentTarget.value })}
          />
          <span role="status">{t.found(found.length)}</span>
        </div>
      )}
      {count > pageSize ? (
        <ul class="items">
          {found.slice(0, pages * pageSize).map((variants, at) => (
            <ProductCard key={variants[0].id} {...props} variants={variants} isFirst={at < 4} />
          ))}
        </ul>
      ) : (
        <ul class="grid" data-wide={wide} style={{ '--across': String(columns) }}>
          {found.map((variants, at) => (
            <ProductTile
              key={variants[0].id}
              {...props}
              variants={variants}
              isFirst={at < columns}
              sizes={`(min-width: 700px) ${Math.round(1_140 / columns)}px, ${at < wide ? 100 : 50}vw`}
            />
          ))}
        </ul>
      )}
      {found.length > pages * pageSize && (
        <button class="more" onClick={() => onSearch({ text, pages: pages + 1 })}>
          {t.more}
        </button>
      )}
    </>
  );
}
