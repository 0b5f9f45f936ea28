import { variantName, type SaleItem, type SaleView } from '@floodgate/client';
import type { Words } from '../../texts/words.js';
import { sentencePlaces } from '../state/sentence-places.js';
import { selection } from '../request/use-reserving.js';
import type { Purchase } from '../request/use-purchase.js';

export interface ButtonFacts {
  view: SaleView;
  purchase: Purchase;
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
  { soldOut }: SaleItem,
  { purchase: { state, isAsked }, hasOthers, askForAnother }: ButtonFacts,
  { left, chosen }: Amount,
  { t }: Words,
): MainButton | null {
  if (!soldOut) return null;
  if (isAsked && chosen > 0 && !hasOthers && state.action === 'choose-another')
    return { text: t.chooseAnother, press: askForAnother };
  return left === 0 ? { text: t.soldOut } : null;
}

function ofOfferedItem(
  item: SaleItem,
  { view: { sale, busy }, purchase, hasOthers }: ButtonFacts,
  { left, chosen, quantity }: Amount,
  { t }: Words,
): MainButton {
  const { id, title } = item;
  const { later, isAsked, isLoggedIn } = purchase;
  const items = [{ itemId: id, quantity }];
  if (left === 0 || purchase.isBarred) return { text: t.limitReached };
  const isPressed = purchase.press?.of === id || (purchase.press?.of === selection && chosen > 0 && !hasOthers);
  if (busy === 'reserving' && isPressed) return { text: later || item.soldOut ? t.wishing : t.buying, reserves: true };
  if (isAsked && chosen > 0 && purchase.state.name === 'price-changed') return { text: t.selected };
  if (isAsked && chosen > 0 && (hasOthers || isLoggedIn))
    return { text: isLoggedIn ? t.requested : t.selected, reserves: true, isDone: true };
  if (later || item.soldOut) {
    // Beside other products, a press adds the item to the request. Otherwise it also opens the login.
    const press = (): void => (hasOthers ? purchase.choose(id, quantity) : purchase.buy(selection, items));
    const usual = later && !item.soldOut ? t.reserveLater[later] : t.wish;
    const ofRequest = chosen > 0 ? t.logIn : t.changeTo(variantName(item));
    return { text: isAsked && id && !hasOthers ? ofRequest : usual, press, reserves: true };
  }
  const isContested = sale?.queue?.items.some(({ itemId, waiting }) => itemId === id && waiting >= item.remaining);
  const label = isContested ? { text: t.reserveLater.turn } : { text: t.buy, name: t.buyItem(title) };
  return { ...label, press: () => purchase.buy(id, items), reserves: true };
}
