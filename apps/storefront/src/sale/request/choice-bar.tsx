import { describeState, formatMoney, offerFor, type Offer, type Sale, type SaleItem } from '@floodgate/client';
import { chargesOf, priceOf } from '@floodgate/contracts/charges';
import type { JSX } from 'preact';
import { ConfirmCancel } from '../../look/confirm-cancel.js';
import css from '../../look/sale/choice.css?inline';
import dockCss from '../../look/sale/dock.css?inline';
import { addStyles } from '../../look/styles.js';
import { useSettled } from '../../look/use-settled.js';
import { IncludedCharges } from '../../money/money-lines.js';
import { isBinding } from '../../terms/binding.js';
import { TermsLinks } from '../../terms/terms-links.js';
import { useWords } from '../../texts/words.js';
import { laterIn } from '../choice.js';
import { InclTax } from '../incl-tax.js';
import { notYet } from '../product/main-button.js';
import { isOneProduct } from '../product/products.js';
import { refusalIn } from '../refusal-in.js';
import { sentencePlaces } from '../state/sentence-places.js';
import type { Purchase } from './use-purchase.js';
import { cartOf, clearCart, isCartAttempt, setInCart } from './cart.js';
import { useChoiceBarTexts } from './choice-bar-texts.js';
import { EntryTerms, EssentialBox } from './entry-terms.js';

addStyles(dockCss);
addStyles(css);

interface Props {
  sale: Sale;
  purchase: Purchase;
}

/**
 * The selected items and their price. In a list, it also has the sentence about them and their button. On a product page, the band and
 * the product have those.
 */
export function ChoiceBar({ sale, purchase }: Props): JSX.Element {
  const words = useWords();
  const { t, language } = words;
  const own = useChoiceBarTexts();
  const { view, state } = purchase;
  const later = laterIn(view);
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
  const binds = isBinding(sale, amount);
  const isPage = isOneProduct(sale.items);
  const isSettled = (useSettled(String(isWaiting)) && !view.busy) || !isWaiting;
  return (
    <div class={`choice ${isPage ? 'card' : ''}`}>
      {!isPage && <Sentence sale={sale} purchase={purchase} short={short} />}
      {short && ((!isPage && !isWaiting) || short.remaining > 0) && <ShortItem item={short} purchase={purchase} />}
      <ChosenLines lines={lines} purchase={purchase} />
      <EntryTerms purchase={purchase} />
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
        {!isWaiting && !isPage && (
          <MainButton lines={lines} purchase={purchase} isShort={!!short} mustPay={binds && amount > 0} />
        )}
        {binds && !isPage && (
          <TermsLinks shop={sale.shop} lead={later && !isWaiting ? t.reserveLater[later] : undefined} />
        )}
      </div>
    </div>
  );
}

/** What happens to the selected items. A buyer whose state is about an earlier order must also learn why they cannot be reserved. */
function Sentence({ sale, purchase, short }: Props & { short: SaleItem | undefined }): JSX.Element {
  const words = useWords();
  const { state } = purchase;
  // With its `reservation`, the state would be described as that order.
  const { reservation: _, ...facts } = { reservation: null, ...state };
  const ofShort = short && ({ ...facts, name: 'size-gone', item: short, isKept: !!state.request } as const);
  const about = sentencePlaces[state.name] === 'choice' ? state : ofShort;
  const refusal = isCartAttempt(state) && state.attempt?.refusal;
  if (!refusal || (about && refusal.code === 'SOLD_OUT') || refusal.code === 'PRICE_CHANGED')
    return (
      <p class="promise" role="status">
        {state.isRetrying && isCartAttempt(state)
          ? words.t.retrying
          : about && describeState(about, words.language).sentence}
      </p>
    );
  const refused = refusal.code === 'SOLD_OUT' && sale.items.find(({ id }) => id === refusal.itemId);
  return (
    <p class="fault" role="alert">
      {refused && <bdi>{refused.title}: </bdi>}
      {refusalIn(sale, refusal, words)}
    </p>
  );
}

interface LinesProps {
  lines: readonly { item: SaleItem; quantity: number }[];
  purchase: Purchase;
}

function ChosenLines({ lines, purchase }: LinesProps): JSX.Element {
  const { t } = useWords();
  return (
    <ul class="chosen">
      {lines.map(({ item, item: { id, title }, quantity }) => (
        <li key={id}>
          <span>
            {quantity} × <bdi>{title}</bdi>
          </span>
          <EssentialBox item={item} purchase={purchase} />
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

/** @param mustPay the press places an order that the buyer has to pay */
function MainButton({
  lines,
  purchase,
  isShort,
  mustPay,
}: LinesProps & { isShort: boolean; mustPay: boolean }): JSX.Element {
  const { t } = useWords();
  const own = useChoiceBarTexts();
  const { session, view, state } = purchase;
  const items = lines.map(({ item }) => item);
  const offer = offerFor(view, items);
  const later = laterIn(view);
  const isOffered = offer !== 'limit-reached' && offer !== 'closed';
  const isReady = !state.isBusy && isOffered && (offer === 'log-in' || !!later || !isShort);
  const now = lines.length > 1 ? own.reserveAll : own.reserveOne;
  const usual = mustPay && isReady ? t.orderToPay : later ? t.reserveLater[later] : now;
  const labels: Partial<Record<Offer, string>> = {
    'log-in': t.logIn,
    sending: t.buying,
    'limit-reached': t.limitReached,
    closed: notYet(view, t),
  };
  return (
    <button class="primary" aria-disabled={!isReady} onClick={() => void (isReady && session.buy(cartOf(state)))}>
      {labels[offer] ?? usual}
    </button>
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
        <button onClick={() => setInCart(purchase, id, remaining)}>{own.take(remaining)}</button>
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
  setInCart(purchase, id, 0);
  const free = 'button:not([aria-disabled="true"], :disabled)';
  const places = [`[data-items~="${id}"] :is(input:not(:disabled), ${free})`, `.item ${free}`];
  if (!isForAnother && cartOf(purchase.state).length > 1) places.unshift('.choice .dock-row button:last-of-type');
  const next = places.map((place) => sale?.querySelector<HTMLElement>(place)).find(Boolean);
  next?.focus({ preventScroll: true });
  if (isForAnother) next?.scrollIntoView({ block: 'center' });
}
