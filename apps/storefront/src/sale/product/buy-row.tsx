import type { Sale, SaleItem, SaleView } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { allowanceOf } from '../limits.js';
import { refusalIn } from '../refusal-in.js';
import { selection, type Purchase } from '../use-purchase.js';
import type { WaitlistState } from '../waitlist-follower.js';
import { isBinding } from '../../terms/binding.js';
import { TermsNote } from '../../terms/terms-note.js';
import { useWords, type Words } from '../../texts/words.js';

/** The sale, and what this buyer can do in it. */
export interface Buying {
  view: SaleView;
  sale: Sale;
  purchase: Purchase;
  waitlistState: WaitlistState | null;
  /** What a raffle shows instead of the stock and the button. */
  rows?: { stock: (variants: SaleItem[]) => ComponentChildren; buy: (offer: Offer) => ComponentChildren };
}

/** What the button of a product is for. */
export interface Offer {
  /** Undefined if the product does not come in the picked combination. */
  item: SaleItem | undefined;
  /** Set while the buyer has picked no size. A press calls this instead, and `item` only stands for the variants. */
  askForOption: (() => void) | undefined;
}

interface Props extends Buying, Offer {
  /** Whether the item can be selected, to be reserved together with other products. */
  hasOthers: boolean;
}

/** The quantity, the button, and why the last press failed. */
export function BuyRow(props: Props): JSX.Element {
  const { item, view, sale, purchase, waitlistState, hasOthers, askForOption } = props;
  const words = useWords();
  const { t } = words;
  const [wanted, setWanted] = useState(1);
  const { id = '', title = '' } = item ?? {};
  const { left, reached } = item ? allowanceOf(item, sale, view.reservations) : { left: 0, reached: null };
  const chosen = purchase.chosen.find(({ itemId }) => itemId === id)?.quantity ?? 0;
  const quantity = Math.max(1, Math.min(chosen || wanted, left));
  const toggle = (): void => purchase.choose(id, chosen ? 0 : quantity);
  const usual: MainButton = item
    ? mainButton(item, props, { left, chosen, quantity, toggle }, words)
    : { text: t.unavailable };
  const binds = !!item && !!usual.press && isBinding(sale, item.price.amount);
  const main: MainButton =
    binds && item.price.amount > 0 && !usual.isOn ? { ...usual, text: t.orderToPay, name: undefined } : usual;
  const refusal = purchase.refusalOf(id) ?? (waitlistState?.refusal?.itemId === id ? waitlistState.refusal.why : null);
  return (
    <div class="row buy">
      {main.reserves && hasOthers && !purchase.later && (
        <button class="choose" aria-label={t.choose(title)} aria-pressed={chosen > 0} onClick={askForOption ?? toggle}>
          {t.select}
        </button>
      )}
      {main.reserves && left > 1 && (
        <select
          aria-label={t.quantity(title)}
          value={quantity}
          onChange={({ currentTarget }) => {
            setWanted(Number(currentTarget.value));
            if (chosen) purchase.choose(id, Number(currentTarget.value));
          }}
        >
          {Array.from({ length: left }, (_, index) => (
            <option key={index} value={index + 1}>
              {t.pieces(index + 1)}
            </option>
          ))}
        </select>
      )}
      {/* One element in all states, and never `disabled`: it would lose the keyboard's focus, and buyers wait on it for the opening. */}
      <button
        key="main"
        class={`main ${main.reserves && main.press && !main.isOn ? 'primary' : ''}`}
        aria-disabled={!main.press}
        aria-pressed={main.isOn}
        aria-label={main.name ?? `${main.text}${title && `: ${title}`}`}
        onClick={main.press && (askForOption ?? main.press)}
      >
        {main.text}
      </button>
      {binds && (
        <TermsNote shop={sale.shop} lead={main.text === usual.text || usual.text === t.buy ? undefined : usual.text} />
      )}
      {reached !== null && !item?.soldOut && <p>{t.atLimit(reached)}</p>}
      {view.repeated !== null && purchase.press?.of === id && <p role="status">{t.repeated}</p>}
      {refusal && refusal.code !== 'PRICE_CHANGED' && (
        <p class="fault" role="alert">
          {refusalIn(sale, refusal, words)}
        </p>
      )}
    </div>
  );
}

interface Amount {
  /** How many units this buyer can still reserve, has selected, and gets with a press. */
  left: number;
  chosen: number;
  quantity: number;
  /** Selects the item, or takes that back. */
  toggle: () => void;
}

interface MainButton {
  text: string;
  /** For screen readers. Default: the text and the item's title. */
  name?: string | undefined;
  /** Without it, the text says why the buyer can do nothing. */
  press?: () => void;
  /** Whether the button reserves, now or later. */
  reserves?: boolean;
  /** Only for a button that selects the item. */
  isOn?: boolean;
}

/** What the one button of an item says and does now. */
function mainButton(
  { id, title, soldOut, nextUnitsAt }: SaleItem,
  { view: { phase, canReserve, busy }, purchase, waitlistState, hasOthers }: Props,
  { left, chosen, quantity, toggle }: Amount,
  { t, time }: Words,
): MainButton {
  const { later } = purchase;
  // Units may come back until the buyer's turn.
  const isGone = soldOut && later !== 'turn';
  if (isGone && nextUnitsAt) return { text: t.moreAt(time(nextUnitsAt)) };
  if (isGone && (!waitlistState || phase === 'paused' || left === 0)) return { text: t.soldOut };
  if (isGone && waitlistState) {
    if (waitlistState.waiting?.items.some(({ itemId }) => itemId === id)) return { text: t.onList };
    return waitlistState.busyWith === id ? { text: t.wishing } : { text: t.wish, press: () => waitlistState.wish(id) };
  }
  if (left === 0 || purchase.isBarred) return { text: t.limitReached };
  const isPressed = purchase.press?.of === id || (purchase.press?.of === selection && chosen > 0 && !hasOthers);
  if (busy === 'reserving' && isPressed) return { text: t.buying, reserves: true };
  if (later) {
    const text = t.reserveLater[later];
    // Beside other products, a press only selects, and the bar of the selection has the next step. Otherwise it also opens the login.
    const isOn = chosen > 0 && (hasOthers || (purchase.isAsked && purchase.isLoggedIn));
    const ask = (): void => purchase.buy(selection, [{ itemId: id, quantity }]);
    const press = isOn || hasOthers ? toggle : ask;
    return { text: isOn ? `✓ ${text}` : text, name: `${text}: ${title}`, press, reserves: true, isOn };
  }
  if (canReserve === null) return { text: phase === 'paused' ? t.phases.paused : t.notYet };
  const press = (): void => purchase.buy(id, [{ itemId: id, quantity }]);
  return { text: t.buy, name: t.buyItem(title), press, reserves: true };
}
