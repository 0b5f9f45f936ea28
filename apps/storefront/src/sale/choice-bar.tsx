import { formatMoney, type Sale, type SaleItem, type SaleView } from '@floodgate/client';
import { chargesOf, priceOf } from '@floodgate/contracts/charges';
import type { JSX } from 'preact';
import css from '../look/sale/choice.css?inline';
import dockCss from '../look/sale/dock.css?inline';
import { addStyles } from '../look/styles.js';
import { useMoneyLines } from '../money/use-money-lines.js';
import { isBinding } from '../terms/binding.js';
import { TermsNote } from '../terms/terms-note.js';
import { useWords } from '../texts/words.js';
import { InclTax } from './incl-tax.js';
import { changeOfChoice } from './price-change/price-change.js';
import { isOneProduct } from './product/products.js';
import { refusalIn } from './refusal-in.js';
import { selection, type Purchase } from './use-purchase.js';
import { useChoiceBarTexts } from './choice-bar-texts.js';

addStyles(dockCss);
addStyles(css);

interface Props {
  sale: Sale;
  view: SaleView;
  purchase: Purchase;
}

/**
 * The selected items: their price, what happens to them, and which of them have sold out. On a product page it stands below the product's
 * button, and has none of its own.
 */
export function ChoiceBar({ sale, view, purchase }: Props): JSX.Element {
  const words = useWords();
  const { t, language } = words;
  const own = useChoiceBarTexts();
  const { chosen, later, isAsked, isLoggedIn } = purchase;
  const lines = chosen.flatMap(({ itemId, quantity }) =>
    sale.items.filter(({ id }) => id === itemId).map((item) => ({ item, quantity })),
  );
  const priced = lines.map(({ item, quantity }) => ({ kind: item.kind, price: item.price.amount, quantity }));
  const { amount, ...amounts } = priceOf(sale, priced);
  const charges = chargesOf(amounts);
  const money = useMoneyLines(charges.length > 0);
  const currency = sale.items[0]?.price.currency ?? '';
  const short = later === 'opening' ? [] : lines.filter(({ item, quantity }) => item.remaining < quantity);
  const refusal = purchase.refusalOf(selection);
  const refused = refusal?.code === 'SOLD_OUT' ? sale.items.find(({ id }) => id === refusal.itemId) : undefined;
  const isWaiting = isAsked && isLoggedIn && (later !== null || view.wanted !== null || view.phase === 'paused');
  const binds = isBinding(sale, amount);
  const isPage = isOneProduct(sale.items);
  return (
    <div class={`choice ${isPage ? 'card' : ''}`}>
      {short.map(({ item }) => (
        <ShortItem key={item.id} item={item} purchase={purchase} />
      ))}
      <p class={`promise ${isWaiting ? 'is-on' : ''}`} role="status">
        {isWaiting
          ? !changeOfChoice(view, purchase) && (short.length > 0 ? own.reserveIfBack : own.willReserve)
          : isAsked && !isLoggedIn && t.logInForTurn}
      </p>
      <ChosenLines lines={lines} purchase={purchase} />
      <div class="dock-row">
        <p class="sum" role="status">
          <b>{formatMoney({ amount, currency }, language)}</b> <InclTax items={lines.map(({ item }) => item)} />{' '}
          {money && <money.IncludedCharges charges={charges} currency={currency} />}
        </p>
        <button class="link" onClick={purchase.clear}>
          {isWaiting ? t.cancel : own.clear}
        </button>
        {!isWaiting && !isPage && (
          <MainButton view={view} purchase={purchase} isShort={short.length > 0} mustPay={binds && amount > 0} />
        )}
        {binds && !isPage && (
          <TermsNote shop={sale.shop} lead={later && !isWaiting ? t.reserveLater[later] : undefined} />
        )}
      </div>
      {refusal && !(refused && short.length > 0) && (
        <p class="fault" role="alert">
          {refused && <bdi>{refused.title}: </bdi>}
          {refusalIn(sale, refusal, words)}
        </p>
      )}
    </div>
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
      {lines.map(({ item: { id, title }, quantity }) => (
        <li key={id}>
          <span>
            {quantity} × <bdi>{title}</bdi>
          </span>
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
  view,
  purchase,
  isShort,
  mustPay,
}: Omit<Props, 'sale'> & { isShort: boolean; mustPay: boolean }): JSX.Element {
  const { t } = useWords();
  const own = useChoiceBarTexts();
  const { chosen, press, later, isAsked, isLoggedIn } = purchase;
  if (isAsked && !isLoggedIn)
    return (
      <button class="primary" onClick={() => purchase.buy(selection, chosen)}>
        {t.logIn}
      </button>
    );
  const isReserving = view.busy === 'reserving' && press?.of === selection;
  const isReady = !isReserving && (later !== null || (view.canReserve !== null && !isShort));
  const now = view.phase === 'paused' ? t.phases.paused : chosen.length > 1 ? own.reserveAll : own.reserveOne;
  return (
    <button class="primary" aria-disabled={!isReady} onClick={() => isReady && purchase.buy(selection, chosen)}>
      {isReserving ? t.buying : mustPay && isReady ? t.orderToPay : later ? t.reserveLater[later] : now}
    </button>
  );
}

/** A selected item of which too few units are left. */
function ShortItem({ item, purchase }: { item: SaleItem; purchase: Purchase }): JSX.Element {
  const { t, time } = useWords();
  const own = useChoiceBarTexts();
  const { id, title, remaining, nextUnitsAt } = item;
  return (
    <div class="short" role="group" aria-label={title}>
      <p class="fault" role="alert">
        {remaining > 0 ? own.fewOf(title, remaining) : own.goneOf(title)} {nextUnitsAt && t.moreAt(time(nextUnitsAt))}
      </p>
      {remaining > 0 ? (
        <button onClick={() => purchase.choose(id, remaining)}>{own.take(remaining)}</button>
      ) : (
        <button onClick={({ currentTarget }) => remove(id, purchase, currentTarget, true)}>{own.chooseAnother}</button>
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
  purchase.choose(id, 0);
  const free = 'button:not([aria-disabled="true"], :disabled)';
  const places = [`[data-items~="${id}"] :is(input:not(:disabled), ${free})`, `.item ${free}`];
  if (!isForAnother && purchase.chosen.length > 1) places.unshift('.choice .dock-row button:last-of-type');
  const next = places.map((place) => sale?.querySelector<HTMLElement>(place)).find(Boolean);
  next?.focus({ preventScroll: true });
  if (isForAnother) next?.scrollIntoView({ block: 'center' });
}
