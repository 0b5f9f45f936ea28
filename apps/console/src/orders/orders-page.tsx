import type { JSX } from 'preact';
import type { PageProps } from '../frame/page.js';
import { useBrowserValue } from '../parts/browser-value.js';
import { CourierFile } from './courier-file.js';
import { Exports } from './exports.js';
import { HouseholdReview } from './household/household-review.js';
import { ReviewList } from './household/review-list.js';
import { OrderList, type ListedSale } from './order-list.js';
import { OrderPanel } from './order-panel.js';
import './orders.css';
import './slips.css';
import { Slips } from './slips.js';

/** Below this width, an order does not fit beside the list. */
const narrow = matchMedia('(max-width: 1199px)');

/** The first parts of an address that name a page instead of an order. */
export const pagesOfOrders: readonly string[] = ['file', 'exports', 'reviews', 'slips'];

/** Orders: find, pack, ship, refund and export them. */
export default function OrdersPage({ me, place }: PageProps): JSX.Element {
  const [first, second] = place.parts;
  if (first === 'file') return <CourierFile place={place} />;
  if (first === 'exports') return <Exports place={place} />;
  if (first === 'reviews')
    return second ? <HouseholdReview key={second} id={second} me={me} place={place} /> : <ReviewList place={place} />;
  if (first === 'slips') return <Slips me={me} place={place} />;
  return <OrdersAndPanel me={me} place={place} />;
}

/** The list, and the order that the address names. @param sale limits the list to one sale */
export function OrdersAndPanel({ me, place, sale }: PageProps & { sale?: ListedSale }): JSX.Element {
  const [id] = place.parts;
  const isNarrow = useBrowserValue(() => narrow.matches, narrow, 'change');
  // On a phone, the order takes the place of the list. It keeps its place in the tree, so a form survives turning a tablet.
  return (
    <div class={`orders ${id ? 'with-order' : ''}`}>
      {!(id && isNarrow) && <OrderList me={me} place={place} sale={sale} />}
      {id && <OrderPanel key={id} id={id} me={me} place={place} />}
    </div>
  );
}
