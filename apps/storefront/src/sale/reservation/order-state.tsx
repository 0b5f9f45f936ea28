import type { OrderFacts, OrderStatus } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import css from '../../look/sale/reservation.css?inline';
import { addStyles } from '../../look/styles.js';
import { OrderDetails } from './order-details.js';

addStyles(css);

interface Props {
  facts: OrderFacts;
  status: OrderStatus;
  /** The heading, with the order's title. */
  children: ComponentChildren;
}

/** What the state of an order means for the buyer. Screen readers announce each change. */
export function OrderState({ facts, status, children }: Props): JSX.Element {
  // The card of a new order has a clock instead of a sentence about the time to pay.
  const isNew = (status === 'reserving' || status === 'to-pay') && !facts.refund;
  return (
    <div class="order-state" data-status={status} role="status">
      {children}
      {!isNew && <OrderDetails facts={facts} />}
    </div>
  );
}
