import {
  formatDuration,
  formatMoney,
  type MyReservation,
  type Sale,
  type SaleView,
  type ServerClock,
} from '@floodgate/client';
import type { JSX } from 'preact';
import { fitsPayBar, payLabel } from '../../checkout/pay-button.js';
import { payingLabel } from '../../checkout/payment-wait.js';
import { useTotalTexts } from '../../checkout/total-texts.js';
import { useCountdown } from '../../look/countdown.js';
import dockCss from '../../look/sale/dock.css?inline';
import { addStyles } from '../../look/styles.js';
import { ChargeLines } from '../../money/money-lines.js';
import { TermsLinks } from '../../terms/terms-links.js';
import { useWords } from '../../texts/words.js';
import { reservationTax } from '../incl-tax.js';
import type { Purchase } from '../request/use-purchase.js';

addStyles(dockCss);

interface Props {
  sale: Sale;
  clock: ServerClock;
  view: SaleView;
  purchase: Purchase;
  toPay: MyReservation;
}

/** The time to pay and the button, at the bottom of a phone's screen. */
export function PayBar({ sale, clock, view, purchase, toPay }: Props): JSX.Element {
  const words = useWords();
  const { t, language } = words;
  const leftMs = useCountdown(clock, toPay.payBy ? Date.parse(toPay.payBy) : null);
  const isPaying = view.busy === 'paying';
  const hasButton = fitsPayBar(sale, toPay);
  const hasBill = hasButton && !!sale.shop?.termsUrl && !purchase.isPaidInShop;
  return (
    <div class={`dock-row pay-row ${hasBill ? 'with-bill' : ''}`}>
      <span>
        <b aria-hidden="true">{leftMs === null ? '' : formatDuration(leftMs, language)}</b>
        <small>{t.payIn}</small>
      </span>
      {hasBill ? <Bill sale={sale} toPay={toPay} /> : !purchase.isPaidInShop && reservationTax(sale, toPay)}
      {hasButton && (
        <button class="primary" aria-disabled={isPaying} onClick={() => void purchase.session.act()}>
          {isPaying ? payingLabel(view.paymentWaitMs, words) : payLabel(sale, toPay, purchase.isPaidInShop, words)}
        </button>
      )}
      {hasButton && <TermsLinks shop={sale.shop} />}
    </div>
  );
}

/** German law wants the goods, the charges and the total directly before a button that orders (§ 312j BGB). */
function Bill({ sale, toPay }: Pick<Props, 'sale' | 'toPay'>): JSX.Element {
  const { language } = useWords();
  const { total } = useTotalTexts();
  return (
    <ul class="bill">
      {toPay.items.map(({ itemId, quantity }) => (
        <li key={itemId} dir="auto">
          {quantity} × {sale.items.find(({ id }) => id === itemId)?.title ?? itemId}
        </li>
      ))}
      <ChargeLines of={toPay} />
      <li>
        <span>
          {total} {reservationTax(sale, toPay)}
        </span>
        <strong>{toPay.amount && formatMoney(toPay.amount, language)}</strong>
      </li>
    </ul>
  );
}
