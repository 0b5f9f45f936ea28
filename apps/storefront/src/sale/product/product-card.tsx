import type { JSX } from 'preact';
import { useWords } from '../../texts/words.js';
import { productLimitOf } from '../limits.js';
import { BuyRow, type Buying } from './buy-row.js';
import { Gallery } from './gallery.js';
import { Options } from './options.js';
import { Pictures } from './pictures.js';
import { Price, Stock } from './price.js';
import { nameOf, pictured, picturesOf, type Variants } from './products.js';
import { useVariant } from './use-variant.js';

interface Props extends Buying {
  variants: Variants;
  pictureBase: string;
  /** Whether the buyer sees this product first. */
  isFirst: boolean;
  /** Whether it is the only product of the sale. Then it has the whole page. */
  isPage: boolean;
}

/** One product with its pictures, price, options and button: as a card in a list, or as a product page. */
export function ProductCard({ variants, pictureBase, isFirst, isPage, ...buying }: Props): JSX.Element {
  const { view, sale, purchase, rows } = buying;
  const { t } = useWords();
  const shown = useVariant(variants, purchase.chosen);
  const model = pictured(variants, shown.values);
  const item = shown.item ?? model ?? variants[0];
  const title = nameOf(item);
  const urls = model ? picturesOf(model) : isPage ? (sale.imageUrls ?? []) : [];
  const pictures = { urls, title, base: pictureBase, isFirst };
  // Merchants often describe only one of the variants.
  const description = item.description ?? variants.find((one) => one.description)?.description;
  const about = [...new Set([isPage && sale.description, description, item.deliveryNote])].flatMap((text) =>
    text ? <p dir="auto">{text}</p> : [],
  );
  const isGone = variants.every(({ soldOut, nextUnitsAt }) => soldOut && !nextUnitsAt);
  const isOver = view.phase === 'ended';
  const limit = productLimitOf(item);
  // The head of the sale states the sale's limit, and on a product page also the product's.
  const hasOwnLimit = !isPage && !rows && !isOver && limit < (sale.limits.perAccount ?? Infinity);
  return (
    <li
      class={`item ${isPage ? 'product-page' : 'card'} ${isGone ? 'gone' : ''}`}
      data-items={variants.map(({ id }) => id).join(' ')}
    >
      {isPage ? <Gallery {...pictures} /> : <Pictures {...pictures} />}
      <div class="item-text">
        <h2 dir="auto">{title}</h2>
        <Price item={item} />
        {rows ? rows.stock(shown.item) : !isOver && <Stock item={shown.item} />}
        {hasOwnLimit && <small>{t.perAccount(limit)}</small>}
        {!isPage && about[0] && (
          <details class="about">
            <summary>{t.details}</summary>
            {about}
          </details>
        )}
      </div>
      <div class="picker">
        <div class="options">
          <Options variants={variants} shown={shown} />
        </div>
        {rows ? rows.buy(shown.item) : !isOver && <BuyRow {...buying} item={shown.item} hasOthers={!isPage} />}
      </div>
      {isPage && about[0] && <div class="about">{about}</div>}
    </li>
  );
}
