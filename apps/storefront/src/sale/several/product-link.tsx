import type { ComponentChildren, JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { ShownProductContext } from '../product/shown-product.js';

interface Props {
  /** Null leads to the overview. */
  productId: string | null;
  children: ComponentChildren;
}

/** A link in the storefront. In a shop's own page it is a button, because a link would lead away from the shop's login and checkout. */
export function ProductLink({ productId, children }: Props): JSX.Element {
  const { saleUrl, open } = useContext(ShownProductContext)!;
  const name = productId ? 'to-product' : 'to-overview';
  return saleUrl ? (
    <a class={name} href={productId ? `${saleUrl}?product=${productId}` : saleUrl}>
      {children}
    </a>
  ) : (
    <button class={name} onClick={() => open(productId)}>
      {children}
    </button>
  );
}
