import { optionsOf, type Variants } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import type { Buying } from './buy-row.js';
import { Gallery } from './gallery.js';
import { useProduct } from './use-product.js';

/** A sale, and the parts that a race or a raffle shows around its products. */
export interface ShowcaseProps extends Buying {
  pictureBase: string;
  /** The sale's title, state and clock. */
  band: ComponentChildren;
  /** What matters to the buyer now, such as the place in the line. */
  notes: ComponentChildren;
  /** What the buyer can prepare, such as the address. */
  offers: ComponentChildren;
  reminders: ComponentChildren;
  /** Limits, shipping and payment. */
  facts: ComponentChildren;
  /** What few buyers need. It comes last. */
  children: ComponentChildren;
}

/**
 * Picture, clock, name, price, options and button fill a phone's first screen. What loads later stands below them, and moves nothing.
 * @param isOnly whether the sale has no other product
 */
export function ProductPage(props: ShowcaseProps & { variants: Variants; isOnly: boolean }): JSX.Element {
  const { band, notes, offers, reminders, facts, children, isOnly, ...product } = props;
  const { variants, pictureBase } = product;
  const { title, pictureUrls, head, picker, about } = useProduct(product, isOnly);
  return (
    <div class="product-page" style={{ '--options': String(optionsOf(variants).size) }}>
      <div class="first-screen">
        <div class="hero">
          <Gallery urls={pictureUrls} title={title} base={pictureBase} isFirst />
          {band}
        </div>
        <div class="item" data-items={variants.map(({ id }) => id).join(' ')}>
          <div class="item-text">
            <h2 dir="auto">{title}</h2>
            {head}
          </div>
          {picker}
        </div>
      </div>
      <div class="below">
        {notes}
        {offers}
        {reminders}
        <div class="about">
          {about}
          {facts}
        </div>
        {children}
      </div>
    </div>
  );
}
