import type { Sale } from '@floodgate/client';
import type { JSX } from 'preact';
import { ShippingTerms } from '../shipping/shipping.js';

/** The terms of a sale that still sells. @param terms those that are not false */
export function SaleFacts({
  sale,
  terms,
}: {
  sale: Sale;
  terms: readonly (string | false | undefined)[];
}): JSX.Element {
  return (
    <div class="facts">
      <p>{terms.filter(Boolean).join(' · ')}</p>
      <ShippingTerms sale={sale} />
    </div>
  );
}
