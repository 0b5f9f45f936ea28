import type { Sale, SaleView, ServerClock } from '@floodgate/client';
import { useLater } from '@floodgate/pages';
import type { ComponentChildren, JSX } from 'preact';
import type { Purchase } from './use-purchase.js';

interface Props {
  sale: Sale;
  clock: ServerClock;
  view: SaleView;
  purchase: Purchase;
  /** The selected items of a list. */
  children?: ComponentChildren;
}

/** The bar at the bottom of the screen: the payment, on phones, and the selected items. */
export function Dock({ children, ...props }: Props): JSX.Element | null {
  const { toPay } = props.view;
  const pay = useLater(props.view.reservations.length > 0, () => import('./pay-bar.js'));
  if (!(toPay && pay) && !children) return null;
  return (
    <div class="dock">
      {toPay && pay && <pay.PayBar {...props} toPay={toPay} />}
      {children}
    </div>
  );
}
