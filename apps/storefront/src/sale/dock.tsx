import {
  formatDuration,
  formatMoney,
  type MyReservation,
  type Sale,
  type SaleView,
  type ServerClock,
} from '@floodgate/client';
import { useLater } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useCountdown } from '../look/countdown.js';
import { TermsNote } from '../terms/terms-note.js';
import { useWords } from '../texts/words.js';
import { useTabTitle } from './call-buyer.js';
import { reservationTax } from './incl-tax.js';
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
  if (!toPay && !(hasChoice && bar)) return null;
  return (
    <div class="dock">
      {toPay && <PayBar {...props} toPay={toPay} />}
      {hasChoice && bar && <bar.ChoiceBar {...props} />}
    </div>
  );
}

function PayBar({ sale, clock, view, purchase, toPay }: Props & { toPay: MyReservation }): JSX.Element {
  const { t, time, language } = useWords();
  const leftMs = useCountdown(clock, toPay.payBy ? Date.parse(toPay.payBy) : null);
  const amount = toPay.amount ? formatMoney(toPay.amount, language) : '';
  const isPaying = view.busy === 'paying';
  useTabTitle(toPay.payBy && t.payBy(time(toPay.payBy)));
  return (
    <div class="dock-row pay-row">
      <span>
        <b aria-hidden="true">{leftMs === null ? '' : formatDuration(leftMs, language)}</b>
        <small>{t.payIn}</small>
      </span>
      {!purchase.isPaidInShop && reservationTax(sale, toPay)}
      <button class="primary" aria-disabled={isPaying} onClick={() => isPaying || purchase.act(toPay.id, 'pay')}>
        {isPaying
          ? t.paying
          : purchase.isPaidInShop
            ? t.checkout
            : (sale.shop?.termsUrl ? t.orderAndPay : t.pay)(amount)}
      </button>
      <TermsNote shop={sale.shop} />
    </div>
  );
}
