import { formatMoney, type Sale, type SaleItem } from '@floodgate/client';
import { chargesOf, priceOf } from '@floodgate/contracts/charges';
import type { ComponentChildren, JSX } from 'preact';
import { ConfirmCancel } from '../../look/confirm-cancel.js';
import css from '../../look/sale/choice.css?inline';
import dockCss from '../../look/sale/dock.css?inline';
import { addStyles } from '../../look/styles.js';
import { useSettled } from '../../look/use-settled.js';
import { IncludedCharges } from '../../money/money-lines.js';
import { useWords } from '../../texts/words.js';
import { InclTax } from '../incl-tax.js';
import type { Purchase } from './use-purchase.js';
import { cartChange, cartOf, clearCart } from './cart.js';
import { useChoiceBarTexts } from './choice-bar-texts.js';

addStyles(dockCss);
addStyles(css);

export interface Chosen {
  lines: readonly { item: SaleItem; quantity: number }[];
  /** The first item of which too few units are left. */
  short: SaleItem | undefined;
  /** The price of the order, in minor units. */
  amount: number;
}

/** What the cart of a sale with several products adds. With one product, the band and the product have the status and the button. */
export interface CartParts {
  status: (chosen: Chosen) => ComponentChildren;
  picture: (item: SaleItem) => ComponentChildren;
  option: (item: SaleItem) => ComponentChildren;
  terms: ComponentChildren;
  action: (chosen: Chosen) => ComponentChildren;
}

interface Props {
  sale: Sale;
  purchase: Purchase;
  cart?: CartParts | undefined;
}

/** The selected items and their price. */
export function ChoiceBar({ sale, purchase, cart }: Props): JSX.Element {
  const { t, language } = useWords();
  const own = useChoiceBarTexts();
  const { view, state } = purchase;
  const lines = cartOf(state).flatMap(({ itemId, quantity }) =>
    sale.items.filter(({ id }) => id === itemId).map((item) => ({ item, quantity })),
  );
  const priced = lines.map(({ item, quantity }) => ({ kind: item.kind, price: item.price.amount, quantity }));
  const { amount, ...amounts } = priceOf(sale, priced);
  // The entry costs less than the page shows if the merchant honours an old price.
  const total = Math.min(amount, state.entry?.total.amount ?? amount);
  const charges = total < amount ? [] : chargesOf(amounts);
  const currency = sale.items[0]?.price.currency ?? '';
  const short =
    view.phase === 'upcoming' ? undefined : lines.find(({ item, quantity }) => item.remaining < quantity)?.item;
  const isWaiting = !!view.wanted;
  const isOnWaitlist = 'reservation' in state ? !!short?.soldOut : state.name === 'size-gone' && state.isKept;
  const leave = isOnWaitlist ? own.leaveWaitlist : own.cancelRequest;
  const chosen = { lines, short, amount };
  const isSettled = (useSettled(String(isWaiting)) && !view.busy) || !isWaiting;
  return (
    <div class={`choice ${cart ? '' : 'card'}`}>
      {cart?.status(chosen)}
      {short && ((cart && !isWaiting) || short.remaining > 0) && <ShortItem item={short} purchase={purchase} />}
      <ChosenLines lines={lines} purchase={purchase} cart={cart} />
      {cart?.terms}
      <div class="dock-row">
        <p class="sum" role="status">
          <b>{formatMoney({ amount: total, currency }, language)}</b> <InclTax items={lines.map(({ item }) => item)} />{' '}
          <IncludedCharges charges={charges} currency={currency} />
        </p>
        {isWaiting && isSettled ? (
          <ConfirmCancel
            {...own.leave}
            label={leave}
            confirm={isOnWaitlist ? leave : own.leave.confirm}
            isDisabled={false}
            onConfirm={() => clearCart(purchase)}
          />
        ) : (
          <button class="link" aria-disabled={!isSettled} onClick={() => isSettled && clearCart(purchase)}>
            {isWaiting && view.busy === 'cancelling' ? t.cancelling : isWaiting ? leave : own.clear}
          </button>
        )}
        {cart?.action(chosen)}
      </div>
    </div>
  );
}

function ChosenLines({ lines, purchase, cart }: Pick<Props, 'purchase' | 'cart'> & Pick<Chosen, 'lines'>): JSX.Element {
  const { t } = useWords();
  return (
    <ul class="chosen">
      {lines.map(({ item, item: { id, title }, quantity }) => (
        <li key={id}>
          {cart?.picture(item)}
          <span>
            {quantity} × <bdi>{title}</bdi>
          </span>
          {cart?.option(item)}
          {lines.length > 1 && (
            <button
              class="link"
              aria-label={`${t.remove}: ${title}`}
              onClick={({ currentTarget }) => remove(id, purchase, currentTarget, false)}
            >
              ✕
            </button>
          )}
        </li>
      ))}
    </ul>
  );
}

/** What the buyer can do about a selected item of which too few units are left. */
function ShortItem({ item, purchase }: { item: SaleItem; purchase: Purchase }): JSX.Element {
  const { t } = useWords();
  const own = useChoiceBarTexts();
  const { id, title, remaining } = item;
  return (
    <div class="short" role="group" aria-label={title}>
      {remaining > 0 ? (
        <button onClick={() => cartChange(purchase, id, remaining).apply()}>{own.take(remaining)}</button>
      ) : (
        <button onClick={({ currentTarget }) => remove(id, purchase, currentTarget, true)}>{t.chooseAnother}</button>
      )}
      <button class="link" onClick={({ currentTarget }) => remove(id, purchase, currentTarget, false)}>
        {t.remove}
      </button>
    </div>
  );
}

/** Takes an item out of the choice. Its button disappears, so the focus goes to the rest of the choice, or to what can still be bought. */
function remove(id: string, purchase: Purchase, button: HTMLElement, isForAnother: boolean): void {
  const sale = button.closest('.sale');
  cartChange(purchase, id, 0).apply();
  const free = 'button:not([aria-disabled="true"], :disabled)';
  const places = [`[data-items~="${id}"] :is(input:not(:disabled), ${free})`, `.item :is(a, ${free})`];
  if (!isForAnother && cartOf(purchase.state).length > 1) places.unshift('.choice .dock-row button:last-of-type');
  const next = places.map((place) => sale?.querySelector<HTMLElement>(place)).find(Boolean);
  next?.focus({ preventScroll: true });
  if (isForAnother) next?.scrollIntoView({ block: 'center' });
}
