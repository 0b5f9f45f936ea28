import type { JSX } from 'preact';
import { useWords } from '../../texts/words.js';
import { Pictures } from '../product/pictures.js';
import { useProduct, type ProductProps } from '../product/use-product.js';
import { isGone, OwnLimit } from './product-facts.js';
import { ProductLink } from './product-link.js';

/**
 * A product in the compact list, with its pictures, price, options and button. Its name leads to its page.
 * @param isFirst whether the buyer sees this product first
 */
export function ProductCard({ isFirst, ...props }: ProductProps & { isFirst: boolean }): JSX.Element {
  const { variants, pictureBase } = props;
  const { t } = useWords();
  const { title, pictureUrls, head, picker, about } = useProduct(props, false);
  return (
    <li class={`item card ${isGone(variants) ? 'gone' : ''}`} data-items={variants.map(({ id }) => id).join(' ')}>
      <Pictures
        urls={pictureUrls}
        title={title}
        isFirst={isFirst}
        base={pictureBase}
        sizes="(min-width: 700px) 280px, 38vw"
      />
      <div class="item-text">
        <h2 dir="auto">
          <ProductLink productId={variants[0].id}>{title}</ProductLink>
        </h2>
        {head}
        <OwnLimit {...props} />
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
