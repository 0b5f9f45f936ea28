import type { JSX } from 'preact';
import { Thumbnail } from '../../pictures/thumbnail.js';
import type { Checked, Product } from '../../spreadsheet/products/check.js';
import { groupBy } from '../../spreadsheet/products/product-rows.js';
import { usePriceText } from './check-step.js';
import { useQuestionTexts } from './question-texts.js';

const productsShown = 3;
const variantsShown = 6;

/** The first products, each with all its variants. */
export const firstProducts = ({ products }: Checked): Product[][] =>
  [...groupBy([...products.values()], ({ product, title }) => product ?? title).values()].slice(0, productsShown);

/** Small cards that follow each answer at once. The storefront itself needs a page's width. */
export function FirstProducts({ checked, hasCurrency }: { checked: Checked; hasCurrency: boolean }): JSX.Element {
  const t = useQuestionTexts();
  const priceText = usePriceText(hasCurrency);
  return (
    <ul class="first-products">
      {firstProducts(checked).map((items) => {
        const { skuId, product, title, imageUrl, price, listPrice } = items[0]!;
        return (
          <li key={skuId}>
            {imageUrl && <Thumbnail url={imageUrl} alt="" />}
            <div>
              <b>{product ?? title}</b>
              <p>
                {priceText(price)} {listPrice && listPrice.amount > price.amount && <s>{priceText(listPrice)}</s>}
              </p>
              <p>
                {items.slice(0, variantsShown).map((item) => (
                  <span key={item.skuId}>
                    <b>{item.options?.map(({ value }) => value).join(', ')}</b>{' '}
                    {item.price.amount !== price.amount && `${priceText(item.price)} `}
                    <small>{t.units(item.quota)}</small>
                  </span>
                ))}
                {items.length > variantsShown && <small>{t.more(items.length - variantsShown)}</small>}
              </p>
            </div>
          </li>
        );
      })}
    </ul>
  );
}
