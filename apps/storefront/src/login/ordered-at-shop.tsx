import type { JSX } from 'preact';
import { useOrderLinkTexts } from './order-link-texts.js';

/** Without a valid link, the page can't tell whether an order belongs to an account that only the shop's login opens. */
export function OrderedAtShop(): JSX.Element {
  return <p class="at-shop">{useOrderLinkTexts().orderedAtShop}</p>;
}
