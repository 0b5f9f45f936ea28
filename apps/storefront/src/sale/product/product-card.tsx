import type { JSX } from 'preact';
import { useWords } from '../../texts/words.js';
import { productLimitOf } from '../limits.js';
import { Pictures } from './pictures.js';
import { useProduct, type ProductProps } from './use-product.js';

/**
 * One of several products, with its pictures, price, options and button.
 * @param isFirst whether the buyer sees this product first
 */
export function ProductCard({ isFirst, ...props }: ProductProps & { isFirst: boolean }): JSX.Element {
  const { variants, pictureBase, view, sale, rows } = props;
  const { t } = useWords();
  const { title, pictureUrls, head, picker, about } = useProduct(props, false);
  const isGone = variants.every(({ soldOut, nextUnitsAt }) => soldOut && !nextUnitsAt);
  const limit = productLimitOf(variants[0]);
  // The terms of the sale state the sale's limit.
  const hasOwnLimit = !rows && view.phase !== 'ended' && limit < (sale.limits.perAccount ?? Infinity);
  return (
    <li class={`item card ${isGone ? 'gone' : ''}`} data-items={variants.map(({ id }) => id).join(' ')}>
      <Pictures
        urls={pictureUrls}
        title={title}
        isFirst={isFirst}
        base={pictureBase}
        sizes="(min-width: 700px) 280px, 38vw"
      />
      <div class="item-text">
        {head}
        {hasOwnLimit && <small>{t.perAccount(limit)}</small>}
        {about[0] && (
          <details class="about">
            <summary>{t.details}</summary>
            {about}
          </details>
        )}
      </div>
      {picker}
    </li>
  );
}
