import { productsOf, type Variants } from '@floodgate/client';
import type { JSX, RefObject } from 'preact';
import { useContext, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { LinkedText } from '../../look/linked-text.js';
import { addStyles } from '../../look/styles.js';
import { useWords } from '../../texts/words.js';
import { ProductPage, type ShowcaseProps } from '../product/product-page.js';
import { ShownProductContext } from '../product/shown-product.js';
import gridCss from './grid.css?inline';
import listCss from './list.css?inline';
import { OwnLimit } from './product-facts.js';
import { ProductLink } from './product-link.js';
import { fewProducts, ProductList, type Search } from './product-list.js';
import { ProductTile } from './product-tile.js';
import css from './several.css?inline';
import { useSeveralTexts } from './several-texts.js';
import { useEmptiedCart } from './use-emptied-cart.js';
import { useSideOrder } from './use-side-order.js';

addStyles(css + gridCss + listCss);

/** One row on a desktop, and two on a phone. */
const teasersMax = 4;

/** A sale with several products: its overview, or the page of one of them. A link to a product that is gone opens the overview. */
export function SeveralProducts(props: ShowcaseProps): JSX.Element {
  const { band, notes, offers, reminders, facts, children, ...buying } = props;
  const { items, description } = buying.sale;
  const { t } = useWords();
  const { productId } = useContext(ShownProductContext)!;
  const products = useMemo(() => productsOf(items), [items]);
  const shown = products.find((variants) => variants.some(({ id }) => id === productId));
  const [search, setSearch] = useState<Search>({ text: '', pages: 1 });
  const frame = useFocusOfProduct(shown?.[0].id);
  useEmptiedCart(buying.purchase);
  useSideOrder(buying.purchase);
  return (
    <div ref={frame} class="several" tabIndex={-1}>
      {shown ? (
        <OneOfSeveral key={shown[0].id} {...props} variants={shown} products={products} />
      ) : (
        <>
          {band}
          <div class="sale-extras">
            {/* A phone's first screen may show only one of them. */}
            {products.length <= fewProducts && <b>{t.found(products.length)}</b>}
            <details class="about">
              <summary>{t.aboutSale}</summary>
              {description && <LinkedText text={description} />}
              {facts}
            </details>
            {reminders}
          </div>
          {notes}
          <ProductList {...buying} products={products} search={search} onSearch={setSearch} />
          {offers}
          {children}
        </>
      )}
    </div>
  );
}

/** A product's page, with the way back and the products that follow it. */
function OneOfSeveral({
  products,
  ...props
}: ShowcaseProps & { variants: Variants; products: Variants[] }): JSX.Element {
  const { variants, view, sale, purchase, pictureBase, rows, facts } = props;
  const t = useSeveralTexts();
  const at = products.indexOf(variants);
  const others = [...products.slice(at + 1), ...products.slice(0, at)].slice(0, teasersMax);
  const buying = { view, sale, purchase, pictureBase, ...(rows && { rows }) };
  return (
    <>
      <ProductLink productId={null}>
        <svg viewBox="0 0 10 16">
          <path d="M8 2 2 8l6 6" />
        </svg>
        {t.overview}
      </ProductLink>
      <ProductPage
        {...props}
        isOnly={false}
        facts={
          <>
            {sale.description && <LinkedText text={sale.description} />}
            {facts}
            <OwnLimit {...buying} variants={variants} />
          </>
        }
      />
      <h2 class="others">{t.others}</h2>
      <ul class="grid" style={{ '--across': String(teasersMax) }}>
        {others.map((one) => (
          <ProductTile key={one[0].id} {...buying} variants={one} sizes="(min-width: 700px) 280px, 50vw" isTeaser />
        ))}
      </ul>
    </>
  );
}

/** A product opens at its top. The way back leads to its tile, so that the buyer carries on where she was. */
function useFocusOfProduct(productId: string | undefined): RefObject<HTMLDivElement | null> {
  const frame = useRef<HTMLDivElement>(null);
  const last = useRef(productId);
  useLayoutEffect(() => {
    const before = last.current;
    last.current = productId;
    if (before === productId) return;
    const tile = productId ? null : frame.current!.querySelector(`[data-items~="${before}"]`);
    (tile?.querySelector<HTMLElement>('.to-product') ?? frame.current!).focus({ preventScroll: true });
    (tile ?? frame.current!).scrollIntoView({ block: tile ? 'nearest' : 'start', behavior: 'instant' });
  }, [productId]);
  return frame;
}
