import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { useWords } from '../../texts/words.js';
import { useEmptiedCart } from '../request/cart.js';
import type { Buying } from './buy-row.js';
import { findItems } from './find-items.js';
import { ProductCard } from './product-card.js';
import { productsOf } from './products.js';

/** The most cards that are shown at once: thousands would block a phone for seconds. */
const pageOfCards = 48;

/** The products of a sale, with a search if there are many. */
export function ProductList(props: Buying & { pictureBase: string }): JSX.Element {
  const { items } = props.sale;
  useEmptiedCart(props.purchase);
  const { t } = useWords();
  const [text, setText] = useState('');
  const [shown, setShown] = useState(pageOfCards);
  const products = useMemo(() => productsOf(items), [items]);
  const matches = text ? new Set(findItems(items, text)) : null;
  const found = matches ? products.filter((variants) => variants.some((item) => matches.has(item))) : products;
  return (
    <>
      {products.length > pageOfCards / 4 && (
        <div class="find row">
          <input
            type="search"
            aria-label={t.find}
            placeholder={t.find}
            onInput={(event) => setText(event.currentTarget.value)}
          />
          <span role="status">{t.found(found.length)}</span>
        </div>
      )}
      <ul class="items">
        {found.slice(0, shown).map((variants, index) => (
          <ProductCard key={variants[0].id} {...props} variants={variants} isFirst={index < 4} />
        ))}
      </ul>
      {found.length > shown && (
        <button class="more" onClick={() => setShown(shown + pageOfCards)}>
          {t.more}
        </button>
      )}
    </>
  );
}
