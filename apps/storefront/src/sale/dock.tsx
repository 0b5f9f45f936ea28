import type { Sale, SaleView, ServerClock } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { useSecondScript } from '../scripts/scripts.js';
import type { Purchase } from './request/use-purchase.js';

/** Between a focused field and the bar. */
const gapPx = 24;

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
  const { state } = props.purchase;
  const second = useSecondScript();
  const pay = state.name === 'to-pay' && second && <second.PayBar {...props} toPay={state.reservation} />;
  if (!pay && !children) return null;
  return (
    <div class="dock" ref={keepFieldsFree}>
      {pay}
      {children}
    </div>
  );
}

/** Browsers scroll a focused field into view, but do not know that the bar covers it. */
function keepFieldsFree(dock: HTMLElement | null): (() => void) | undefined {
  const sale = dock?.parentElement;
  if (!dock || !sale) return undefined;
  const uncover = ({ target }: Event): void =>
    void requestAnimationFrame(() => {
      if (
        !(target instanceof HTMLElement) ||
        !target.matches('.recipient :is(input, textarea, select)') ||
        !dock.offsetHeight
      )
        return;
      const covered = target.getBoundingClientRect().bottom + gapPx - dock.getBoundingClientRect().top;
      if (covered > gapPx) scrollBy({ top: covered, behavior: 'instant' });
    });
  sale.addEventListener('focusin', uncover);
  return () => sale.removeEventListener('focusin', uncover);
}
