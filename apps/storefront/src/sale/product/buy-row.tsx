import type { Refusal, ReservationItem, Sale, SaleItem, SaleView } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { showAtOnce } from '../../look/show-at-once.js';
import { laterIn } from '../choice.js';
import { quantitiesOf } from '../limits.js';
import { refusalIn } from '../refusal-in.js';
import type { Purchase } from '../request/use-purchase.js';
import { cartChange, cartOf, isCartAttempt, type CartChange } from '../request/cart.js';
import { useSecondScript } from '../../scripts/scripts.js';
import { isBinding } from '../../terms/binding.js';
import { TermsLinks } from '../../terms/terms-links.js';
import { useWords, type Words } from '../../texts/words.js';
import { mainButton, type ButtonFacts, type MainButton } from './main-button.js';

/** The sale, and what this buyer can do in it. */
export interface Buying {
  view: SaleView;
  sale: Sale;
  purchase: Purchase;
  /** What a raffle shows instead of the stock and the button. */
  rows?: {
    entered: readonly ReservationItem[];
    stock: (variants: SaleItem[]) => ComponentChildren;
    buy: (offer: Offer) => ComponentChildren;
  };
}

/** What the button of a product is for. */
export interface Offer {
  /** Undefined if the product does not come in the picked combination. */
  item: SaleItem | undefined;
  /** Set while the buyer has picked no size. A press calls this instead, and `item` only stands for the variants. */
  askForOption: (() => void) | undefined;
}

type Props = Buying & Offer & ButtonFacts;

/** The quantity, the button, and why the last press failed. */
export function BuyRow(props: Props): JSX.Element {
  const { item, view, sale, purchase, hasOthers, askForOption } = props;
  const words = useWords();
  const { t } = words;
  const { id = '', title = '' } = item ?? {};
  const own = useState(purchase.state.selection.find(({ itemId }) => itemId === id)?.quantity ?? 1);
  const [wanted, setWanted] = hasOthers ? own : [purchase.quantity, purchase.setQuantity];
  const { left, reached } = item ? quantitiesOf(item, view) : { left: 0, reached: null };
  const { state } = purchase;
  // On a product page, the selection is just the variant that is shown.
  const chosen = (hasOthers ? cartOf(state) : state.request)?.find(({ itemId }) => itemId === id)?.quantity ?? 0;
  const quantity = Math.max(1, Math.min(chosen || wanted, left));
  const { propose, question } = useReplaceQuestion(purchase, id);
  const toggle = (): void => propose(cartChange(purchase, id, chosen ? 0 : quantity));
  const resize = (units: number): void => {
    setWanted(units);
    if (chosen) propose(cartChange(purchase, id, units));
  };
  const usual: MainButton = item ? mainButton(item, { ...props, propose }, quantity, words) : { text: t.unavailable };
  const orders = !!usual.press && usual.press !== props.askForAnother;
  const binds = !!item && (orders || !!usual.isEarly) && isBinding(sale, item.price.amount);
  const main: MainButton =
    binds && orders && item.price.amount > 0 ? { ...usual, text: t.orderToPay, name: undefined } : usual;
  const press = state.isBusy ? undefined : main.press && (askForOption ?? main.press);
  return (
    <div class="row buy">
      {main.reserves && hasOthers && isSelectable(props, chosen) && (
        <button class="choose" aria-label={t.choose(title)} aria-pressed={chosen > 0} onClick={askForOption ?? toggle}>
          {t.select}
        </button>
      )}
      {main.reserves && left > 1 && (
        <select
          aria-label={t.quantity(title)}
          value={quantity}
          onChange={({ currentTarget }) => resize(Number(currentTarget.value))}
        >
          {quantityOptions(left, words)}
        </select>
      )}
      {/* One element in all states, and never `disabled`: it would lose the keyboard's focus, and buyers wait on it for the opening. */}
      <button
        key="main"
        class={`main ${main.isPrimary ? 'primary' : ''} ${main.isDone ? 'done' : ''}`}
        aria-disabled={!press}
        aria-label={main.name ?? `${main.text}${title && `: ${title}`}`}
        onClick={press}
      >
        {main.text}
      </button>
      {main.another && (
        <button class="another primary" onClick={props.askForAnother}>
          {main.another}
        </button>
      )}
      {binds && (
        <TermsLinks shop={sale.shop} lead={main.text === usual.text || usual.text === t.buy ? undefined : usual.text} />
      )}
      {question}
      <BuyNotes {...props} reached={reached} />
    </div>
  );
}

/** What the buyer should know about the item, and about the last press. */
function BuyNotes(props: Props & { reached: number | null }): JSX.Element {
  const { item, view, sale, purchase, hasOthers, reached } = props;
  const words = useWords();
  const { t } = words;
  const isPressed = wasPressed(props);
  const refusal = isPressed && refusalBelow(props);
  return (
    <>
      {hasOthers && item?.soldOut && item.nextUnitsAt && <p>{words.more(item.nextUnitsAt, sale.asOf)}</p>}
      {reached !== null && !item?.soldOut && <p>{t.atLimit(reached)}</p>}
      {purchase.state.isRetrying && isPressed && <p role="status">{t.retrying}</p>}
      {view.repeated !== null && isPressed && <p role="status">{t.repeated}</p>}
      {refusal && (
        <p class="fault" role="alert" ref={showAtOnce}>
          {refusalIn(sale, refusal, words)}
        </p>
      )}
    </>
  );
}

/** Makes a change of the cart at once, unless it would drop an item. Its question lapses if the cart or the shown variant changes. */
function useReplaceQuestion({ state }: Purchase, itemId: string) {
  const second = useSecondScript();
  const [asked, setAsked] = useState<{ change: CartChange; about: string } | null>(null);
  const about = JSON.stringify([itemId, state.name, cartOf(state)]);
  if (asked && asked.about !== about) setAsked(null);
  return {
    propose: (change: CartChange): void => (change.dropped[0] ? setAsked({ change, about }) : change.apply()),
    question: asked && second && <second.ReplaceQuestion change={asked.change} onAnswered={() => setAsked(null)} />,
  };
}

const quantityOptions = (max: number, { t }: Words): JSX.Element[] =>
  Array.from({ length: max }, (_, index) => (
    <option key={index} value={index + 1}>
      {t.pieces(index + 1)}
    </option>
  ));

/** Buying an extra is a separate order, but a waiting buyer may only want it together with the entry. */
const isSelectable = ({ item, view }: Props, chosen: number): boolean =>
  !item?.soldOut && (!laterIn(view) || (!!item?.extra && view.phase === 'open' && !chosen));

/** Whether the buyer's last attempt came from this button. */
const wasPressed = ({ item, purchase: { state }, hasOthers }: Props): boolean =>
  hasOthers ? !isCartAttempt(state) && state.attempt?.items?.[0]?.itemId === (item?.id ?? '') : !state.attempt?.orderId;

/** Why the last press on this button has failed, unless the buyer's state says it in another place. */
function refusalBelow({ purchase: { state }, hasOthers }: Props): Refusal | null {
  const { refusal = null } = state.attempt ?? {};
  const isSaid = !hasOthers && ['size-gone', 'sold-out', 'lost'].includes(state.name);
  if ((isSaid && refusal?.code === 'SOLD_OUT') || (state.unpaid && state.unpaid.left <= 0)) return null;
  return refusal?.code === 'PRICE_CHANGED' ? null : refusal;
}
