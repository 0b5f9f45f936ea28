import type { ComponentChildren, JSX } from 'preact';
import { LinkedText } from '../../look/linked-text.js';
import { useWords } from '../../texts/words.js';
import type { Buying } from './buy-row.js';
import { Gallery } from './gallery.js';
import { ProductList } from './product-list.js';
import { isOneProduct, optionsOf, type Variants } from './products.js';
import { useProduct } from './use-product.js';

interface Props extends Buying {
  pictureBase: string;
  /** The sale's title, state and clock. */
  band: ComponentChildren;
  /** What matters to the buyer now, such as the place in the line. */
  notes: ComponentChildren;
  /** What the buyer can prepare, such as the address. */
  offers: ComponentChildren;
  /** Limits, shipping and payment. */
  facts: ComponentChildren;
  /** What few buyers need. It comes last. */
  children: ComponentChildren;
}

/** Arranges a sale so that its products come first: as a product page if there is only one, or as a list. */
export function Showcase(props: Props): JSX.Element {
  const { band, notes, offers, facts, children, ...buying } = props;
  const { t } = useWords();
  const { items, description } = buying.sale;
  if (isOneProduct(items)) return <ProductPage {...props} />;
  return (
    <>
      {band}
      <details class="about">
        <summary>{t.aboutSale}</summary>
        {description && <LinkedText text={description} />}
        {facts}
      </details>
      {notes}
      <ProductList {...buying} />
      {offers}
      {children}
    </>
  );
}

/** Picture, clock, name, price, options and button fill a phone's first screen. What loads later stands below them, and moves nothing. */
function ProductPage({ band, notes, offers, facts, children, ...buying }: Props): JSX.Element {
  const variants = buying.sale.items as Variants;
  const { title, pictureUrls, head, picker, about } = useProduct({ ...buying, variants }, true);
  return (
    <div class="product-page" style={{ '--options': String(optionsOf(variants).size) }}>
      <div class="first-screen">
        <div class="hero">
          <Gallery urls={pictureUrls} title={title} base={buying.pictureBase} isFirst />
          {band}
        </div>
        <div class="item" data-items={variants.map(({ id }) => id).join(' ')}>
          <div class="item-text">{head}</div>
          {picker}
        </div>
      </div>
      <div class="below">
        {notes}
        {offers}
        <div class="about">
          {about}
          {facts}
        </div>
        {children}
      </div>
    </div>
  );
}
