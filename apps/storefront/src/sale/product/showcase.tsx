import type { Variants } from '@floodgate/client';
import type { JSX } from 'preact';
import { useProductsScript } from '../../scripts/scripts.js';
import { ProductPage, type ShowcaseProps } from './product-page.js';
import { isOneProduct } from './products.js';

/** Arranges a sale so that its products come first. */
export function Showcase(props: ShowcaseProps): JSX.Element | null {
  const { items } = props.sale;
  const isOnly = isOneProduct(items);
  const products = useProductsScript(!isOnly);
  if (isOnly) return <ProductPage {...props} variants={items as Variants} isOnly />;
  return products && <products.SeveralProducts {...props} />;
}
