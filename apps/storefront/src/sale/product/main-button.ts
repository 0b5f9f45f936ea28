import { variantName, type SaleItem, type SaleView } from '@floodgate/client';
import type { Words } from '../../texts/words.js';
import { sentencePlaces } from '../state/sentence-places.js';
import { selection } from '../request/use-reserving.js';
import type { Purchase } from '../request/use-purchase.js';
import type { WaitlistState } from '../state/use-waitlist.js';

export interface ButtonFacts {
  view: SaleView;
  purchase: Purchase;
  waitlistState: WaitlistState | null;
  /** Whether the item can be selected, to be reserved together with other products. */
  hasOthers: boolean;
  /** Takes back the pick of a size that is gone. */
  askForAnother: () => void;
}

/** How many units this buyer can still reserve, has selected, and gets with a press. */
interface Amount {
  left: number;
  chosen: number;
  quantity: number;
}

export interface MainButton {
  text: string;
  /** For screen readers. Default: the text and the item's title. */
  name?: string | undefined;
  /** Without it, the text says why the buyer can do nothing. */
  press?: () => void;
  /** Whether the button reserves, now or later. */
  reserves?: boolean;
  isPrimary?: boolean;
  /** Whether the buyer has asked for this item. A second tap does not take that back. */
  isDone?: boolean;
}

/** What the one button of an item says and does now. It steps back while a card above the sale has the buyer's next step. */
export function mainButton(item: SaleItem, props: ButtonFacts, amount: Amount, words: Words): MainButton {
  const { state } = props.purchase;
  const button = ofGoneItem(item, props, amount, words) ?? ofOfferedItem(item, props, amount, words);
  const isBelowCard = sentencePlaces[state.name] === 'card';
  return { isPrimary: !!button.press && !isBelowCard, ...button };
}

/** Null if the item can be reserved or requested. */
function ofGoneItem(
  { id, soldOut, nextUnitsAt }: SaleItem,
  { view: { phase }, purchase: { later, state, isAsked }, waitlistState, hasOthers, askForAnother }: ButtonFacts,
  { left, chosen }: Amount,
  { t, time }: Words,
): MainButton | null {
  if (!soldOut) return null;
  if (waitlistState?.waiting?.items.some(({ itemId }) => itemId === id)) return { text: t.onList, isDone: true };
  const another = !hasOthers &&
    id &&
    state.action === 'choose-another' && { text: t.chooseAnother, press: askForAnother };
  if (isAsked && chosen > 0) return another || null;
  // Units may come back until the buyer's turn.
  if (later === 'turn') return null;
  if (nextUnitsAt) return { text: t.moreAt(time(nextUnitsAt)) };
  if (!waitlistState || phase === 'paused' || left === 0) return another || { text: t.soldOut };
  return waitlistState.busyWith === id ? { text: t.wishing } : { text: t.wish, press: () => waitlistState.wish(id) };
}

function ofOfferedItem(
  item: SaleItem,
  { view: { phase, canReserve, busy }, purchase, hasOthers }: ButtonFacts,
  { left, chosen, quantity }: Amount,
  { t }: Words,
): MainButton {
  const { id, title } = item;
  const { later, isAsked, isLoggedIn } = purchase;
  const items = [{ itemId: id, quantity }];
  if (left === 0 || purchase.isBarred) return { text: t.limitReached };
  const isPressed = purchase.press?.of === id || (purchase.press?.of === selection && chosen > 0 && !hasOthers);
  if (busy === 'reserving' && isPressed) return { text: t.buying, reserves: true };
  if (isAsked && chosen > 0 && purchase.state.name === 'price-changed') return { text: t.selected };
  if (isAsked && chosen > 0 && (hasOthers || isLoggedIn))
    return { text: isLoggedIn ? t.requested : t.selected, reserves: true, isDone: true };
  if (later) {
    // Beside other products, a press only selects, and the bar of the selection has the next step. Otherwise it also opens the login.
    const press = (): void => (hasOthers ? purchase.choose(id, quantity) : purchase.buy(selection, items));
    const usual = item.soldOut ? t.reserveIfBack : t.reserveLater[later];
    const ofRequest = chosen > 0 ? t.logIn : t.changeTo(variantName(item));
    return { text: isAsked && id && !hasOthers ? ofRequest : usual, press, reserves: true };
  }
  if (canReserve === null) return { text: phase === 'paused' ? t.phases.paused : t.notYet };
  return { text: t.buy, name: t.buyItem(title), press: () => purchase.buy(id, items), reserves: true };
}
