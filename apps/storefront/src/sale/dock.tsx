import {
  formatDuration,
  formatMoney,
  refusalText,
  type MyReservation,
  type Sale,
  type SaleView,
  type ServerClock,
} from '@floodgate/client';
import type { JSX } from 'preact';
import { useCountdown } from '../look/countdown.js';
import { useWords } from '../texts/words.js';
import { useTabTitle } from './call-buyer.js';
import { selection, type Purchase } from './use-purchase.js';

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
  if (!toPay && !hasChoice) return null;
  return (
    <div class={`dock ${hasChoice ? 'has-choice' : ''}`}>
      {toPay && <PayBar {...props} toPay={toPay} />}
      {hasChoice && <ChoiceBar {...props} />}
    </div>
  );
}

function PayBar({ clock, view, purchase, toPay }: Props & { toPay: MyReservation }): JSX.Element {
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
      <button class="primary" aria-disabled={isPaying} onClick={() => isPaying || purchase.act(toPay.id, 'pay')}>
        {isPaying ? t.paying : purchase.isPaidInShop ? t.checkout : t.pay(amount)}
      </button>
    </div>
  );
}

function ChoiceBar({ sale, view, purchase }: Props): JSX.Element {
  const { t, language } = useWords();
  const { chosen, press } = purchase;
  const refusal = purchase.refusalOf(selection);
  const prices = new Map(sale.items.map(({ id, price }) => [id, price]));
  const amount = chosen.reduce((sum, { itemId, quantity }) => sum + (prices.get(itemId)?.amount ?? 0) * quantity, 0);
  const currency = sale.items[0]?.price.currency ?? '';
  const isReserving = view.busy === 'reserving' && press?.of === selection;
  const isReady = view.canReserve !== null && !isReserving;
  return (
    <div class="dock-row">
      <span role="status">
        <b>{formatMoney({ amount, currency }, language)}</b>
        <small>{t.chosen(chosen.reduce((sum, { quantity }) => sum + quantity, 0))}</small>
      </span>
      <button class="link" onClick={purchase.clear}>
        {t.clear}
      </button>
      <button class="primary" aria-disabled={!isReady} onClick={() => isReady && purchase.buy(selection, chosen)}>
        {isReserving ? t.buying : view.canReserve ? t.reserveAll : t.notYet}
      </button>
      {refusal && (
        <p class="fault" role="alert">
          {refusalText(refusal, language)}
        </p>
      )}
    </div>
  );
}
