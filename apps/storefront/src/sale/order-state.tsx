import type { OrderFacts, OrderStatus } from '@floodgate/client';
import { useLater } from '@floodgate/pages';
import type { ComponentChildren, JSX } from 'preact';
import css from '../look/sale/reservation.css?inline';
import { addStyles } from '../look/styles.js';

addStyles(css);

interface Props {
  facts: OrderFacts;
  status: OrderStatus;
  /** The heading, with the order's title. */
  children: ComponentChildren;
}

/** What the state of an order means for the buyer. Screen readers announce each change. */
export function OrderState({ facts, status, children }: Props): JSX.Element {
  // A new order has only a title, so the other texts are no part of the first view.
  const isNew = (status === 'reserving' || status === 'to-pay') && !facts.refund;
  const details = useLater(!isNew, () => import('./order-details.js'));
  return (
    <div class="order-state" data-status={status} role="status">
      {children}
      {details && <details.OrderDetails facts={facts} />}
    </div>
  );
}
