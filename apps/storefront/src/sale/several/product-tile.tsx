import { productName, variantName } from '@floodgate/client';
import type { JSX } from 'preact';
import { Picture } from '../../look/picture.js';
import { useWords } from '../../texts/words.js';
import { BuyRow } from '../product/buy-row.js';
import { Price } from '../product/price.js';
import { hasSizes, pictured, picturesOf, summaryOf, valuesOf } from '../product/products.js';
import { Stock } from '../product/stock.js';
import type { ProductProps } from '../product/use-product.js';
import { cartLeads, cartOf } from '../request/cart.js';
import { isGone } from './product-facts.js';
import { ProductLink } from './product-link.js';
import { useSeveralTexts } from './several-texts.js';

interface Props extends ProductProps {
  /** How wide the grid shows the photo, as in the HTML attribute. */
  sizes: string;
  /** Whether the buyer sees this product first. */
  isFirst?: boolean;
  /** Whether it only leads to its page, as below another product. */
  isTeaser?: boolean;
}

/** A product in the grid. The whole tile leads to its page, and one without options can also be bought right here. */
export function ProductTile({ sizes, isFirst = false, isTeaser, ...props }: Props): JSX.Element {
  const { variants, pictureBase, view, sale, purchase, rows } = props;
  const { t } = useWords();
  const [first] = variants;
  const items = rows?.entered ?? cartOf(purchase.state);
  const chosen = variants.filter(({ id }) => items.some(({ itemId }) => itemId === id));
  const hasOptions = !!variants[1] || !!first.options?.length;
  const item = hasOptions ? summaryOf(variants)! : first;
  const model = pictured(variants, valuesOf(chosen[0] ?? variants.find(({ soldOut }) => !soldOut) ?? first));
  const isOver = view.phase === 'ended' && !view.canReserve;
  return (
    <li class={`item ${isGone(variants) ? 'gone' : ''}`} data-items={variants.map(({ id }) => id).join(' ')}>
      <div class="photo">
        <Picture
          url={model && picturesOf(model)[0]}
          title={productName(first)}
          base={pictureBase}
          sizes={sizes}
          isFirst={isFirst}
        />
        {chosen[0] && (hasOptions || isTeaser) && (
          <p class="picked" dir="auto">
            {hasOptions ? chosen.map(variantName).join(' · ') : t.selected}
          </p>
        )}
      </div>
      <div class="item-text">
        <h2 dir="auto">
          <ProductLink productId={first.id}>{productName(first)}</ProductLink>
        </h2>
        <Price item={item} sale={sale} isLowest={variants.some(({ price }) => price.amount > item.price.amount)} />
        {rows
          ? rows.stock(variants)
          : !isOver && (
              <Stock item={(view.phase !== 'upcoming' && view.wanted && chosen[0]) || item} view={purchase.view} />
            )}
      </div>
      {!isTeaser && !isOver && <TileAction {...props} hasOptions={hasOptions} isChosen={!!chosen[0]} />}
    </li>
  );
}

function TileAction(props: ProductProps & { hasOptions: boolean; isChosen: boolean }): JSX.Element {
  const { variants, rows, view, sale, purchase, hasOptions, isChosen } = props;
  const t = useSeveralTexts();
  const offer = { item: variants[0], askForOption: undefined };
  if (!hasOptions)
    return (
      <>
        {rows ? (
          rows.buy(offer)
        ) : (
          <BuyRow {...offer} {...{ view, sale, purchase }} hasOthers askForAnother={() => {}} />
        )}
      </>
    );
  // A raffle has no button once its entries have closed.
  const isOpen = !isChosen && !isGone(variants) && (!rows || !!rows.buy(offer));
  // It only looks like a button: the tile's link covers it.
  return (
    <span class={`button ${isOpen && (rows || !cartLeads(purchase)) ? 'primary' : ''}`} aria-hidden="true">
      {isOpen ? (hasSizes(variants[0]) ? t.chooseSize : t.chooseOptions) : t.view}
    </span>
  );
}
