import type { OrderDescription } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';

interface Props {
  description: OrderDescription;
  /** The heading, with the description's title. */
  children: ComponentChildren;
}

/** What the state of an order means for the buyer. Screen readers announce each change. */
export function OrderState({ description: { status, details, refund }, children }: Props): JSX.Element {
  return (
    <div class="order-state" data-status={status} role="status">
      {children}
      {details.map((text) => (
        <p key={text}>
          <bdi>{text}</bdi>
        </p>
      ))}
      {refund && <p class="refund">{refund}</p>}
    </div>
  );
}
