import type { Sale, SaleView, ServerClock } from '@floodgate/client';
import { useLater } from '@floodgate/pages';
import type { JSX } from 'preact';
import type { Purchase } from './use-purchase.js';

interface Props {
  sale: Sale;
  clock: ServerClock;
  view: SaleView;
  purchase: Purchase;
}

/** The bar at the bottom of the screen: the payment, on phones, and the selected items. */
export function Dock(props: Props): JSX.Element | null {
  const { toPay, phase } = props.view;
  const hasChoice = phase !== 'ended' && props.purchase.chosen.length > 0;
  const bar = useLater(hasChoice, () => import('./choice-bar.js'));
  const pay = useLater(props.view.reservations.length > 0, () => import('../pay/pay-bar.js'));
  if (!(toPay && pay) && !(hasChoice && bar)) return null;
  return (
    <div class="dock">
      {toPay && pay && <pay.PayBar {...props} toPay={toPay} />}
      {hasChoice && bar && <bar.ChoiceBar {...props} />}
    </div>
  );
}
