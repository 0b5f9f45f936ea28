import type { ServerClock } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { useSecondScript } from '../scripts/scripts.js';
import type { Purchase } from './request/use-purchase.js';

interface Props {
  clock: ServerClock;
  purchase: Purchase;
  /** The cart of a sale with several products. */
  children?: ComponentChildren;
}

/** The bar at the bottom of the screen: the way to the checkout, on phones, and the selected items. */
export function Dock({ clock, purchase: { state }, children }: Props): JSX.Element | null {
  const second = useSecondScript();
  const pay = state.name === 'to-pay' && second && (
    <second.PayBar clock={clock} order={state.reservation} hasCart={!!children} />
  );
  if (!pay && !children) return null;
  return (
    <div class="dock">
      {pay}
      {children}
    </div>
  );
}
