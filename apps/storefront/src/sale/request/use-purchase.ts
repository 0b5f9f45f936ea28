import {
  totalOf,
  type BuyerState,
  type Money,
  type Refusal,
  type ReservationItem,
  type SaleSession,
  type SaleView,
} from '@floodgate/client';
import { useState } from 'preact/hooks';
import { isShopLogin } from '../../login/logins.js';
import { laterIn, noChoice, withinLimit, withoutProductOf, type Choice, type Later } from '../choice.js';
import { useChoice } from './use-choice.js';
import { useEarlyPress } from './use-early-press.js';
import { useReservationActions, type ReservationActions } from '../reservation/use-reservation-actions.js';
import { selection, useReserving, type BuyPress, type Press, type PurchaseOptions } from './use-reserving.js';

type MaxTotal = Choice['maxTotal'];

/** What the buyer has selected and pressed, and the state that follows from it. */
export interface Purchase extends Presses {
  state: BuyerState;
  /** Repeats the press or the request at the total of the state `price-changed`. */
  acceptPrice: () => void;
  /** Tells the state which variant a product page shows. */
  setShownItem: (itemId: string | undefined) => void;
}

export interface Presses extends Pick<ReservationActions, 'act' | 'waitsToPay' | 'blockedUrl'> {
  press: Press | null;
  /** The id of the reservation that the buyer has just made. */
  newest: string | null;
  /** The selected items, which are reserved together. */
  chosen: readonly ReservationItem[];
  /** What the buyer waits for. Meanwhile, selecting an item adds it to the request. */
  later: Later;
  /** Whether the selected items are reserved at the buyer's turn. */
  isAsked: boolean;
  isLoggedIn: boolean;
  /** Whether the buyer has pressed a button that needs a login. */
  needsLogin: boolean;
  /** Whether the limit of unpaid reservations allows no further one. `UnpaidBanner` finds that out, and says why. */
  isBarred: boolean;
  setBarred: (isBarred: boolean) => void;
  /** Whether the shop's page takes the payment. */
  isPaidInShop: boolean;
  /** Why the last press failed, if it was for this item, this reservation or the selection. */
  refusalOf: (id: string) => Refusal | null;
  /** @param maxTotal by default what the page shows now */
  buy: (of: string, items: readonly ReservationItem[], maxTotal?: MaxTotal) => void;
  /** Selects an item, or removes it with a quantity of 0. */
  choose: (itemId: string, quantity: number) => void;
  /** Clears the selection, or cancels the request. */
  clear: () => void;
  /** Repeats the last attempt to reserve. */
  again: () => void;
  forgetLogin: () => void;
}

/** What the buyer selects and presses in a sale. A press without a login continues after the login. */
export function usePresses(session: SaleSession, view: SaleView, options: PurchaseOptions): Presses {
  const { saleId, logins, account, isPaidInShop } = options;
  const { isLoggedIn } = logins;
  const kept = useChoice(logins, saleId, account);
  const { press, setPress, newest, reserve } = useReserving(session, view, kept, options);
  const later = laterIn(view);
  const { forgetPay, ...actions } = useReservationActions(session, view, options, setPress);
  const [isBarred, setBarred] = useState(false);

  const buy: Presses['buy'] = (of, items, maxTotal = shownTotal(view, items)) => {
    if (view.busy) return;
    if (!isLoggedIn && of === selection && mustWait(items, view)) kept.write({ items, maxTotal, isAsked: true });
    // A shop's page hears `floodgate-refused` if a guest presses.
    else if (logins.isLoggedIn || isShopLogin(logins)) void reserve({ of, items, maxTotal });
    if (logins.isLoggedIn || account === undefined) return;
    early.keep({ of, items, maxTotal });
    if (isShopLogin(logins)) logins.ask();
  };
  const proceed = ({ of, items, maxTotal }: BuyPress): void => buy(of, items, maxTotal);
  const isSelling = view.phase !== 'loading' && view.phase !== 'ended';
  const early = useEarlyPress(saleId, logins, account && isLoggedIn && isSelling ? proceed : null);

  const { items: chosen, isAsked = false } = view.wanted ? { items: view.wanted, isAsked: true } : kept.read();
  const clear = (): void => {
    if (press?.action === 'buy' && !view.busy) setPress(null);
    kept.write(noChoice);
    early.keep(null);
    if (!view.wanted) return;
    setPress({ of: selection, action: 'cancel' });
    void session.leaveQueue();
  };
  const choose = (itemId: string, quantity: number): void => {
    if (press?.of === selection && !view.busy) setPress(null);
    const choice = withItem({ items: chosen, isAsked }, { itemId, quantity }, view);
    if (choice.items.length === 0) clear();
    else if (choice.isAsked && isLoggedIn) buy(selection, choice.items);
    else kept.write({ ...choice, maxTotal: shownTotal(view, choice.items) });
  };
  return {
    ...actions,
    press,
    newest,
    chosen,
    later,
    isAsked,
    isLoggedIn,
    needsLogin: (early.isWaiting || actions.waitsToPay) && !isLoggedIn,
    isBarred,
    setBarred,
    isPaidInShop,
    refusalOf: (id) => (press?.of === id && !(isBarred && press.action === 'buy') ? view.refusal : null),
    buy,
    choose,
    clear,
    again: () => void (press?.items && buy(press.of, press.items, press.maxTotal)),
    forgetLogin: () => {
      early.keep(null);
      forgetPay();
    },
  };
}

const shownTotal = ({ sale }: SaleView, items: readonly ReservationItem[]): Money | null =>
  sale && totalOf(sale, items);

const mustWait = (items: readonly ReservationItem[], view: SaleView): boolean =>
  laterIn(view) !== null ||
  items.some(({ itemId }) => view.sale?.items.some(({ id, soldOut }) => id === itemId && soldOut));

/** The choice with this quantity of an item. */
function withItem({ items, isAsked = false }: Choice, item: ReservationItem, view: SaleView): Choice {
  const others = items.filter(({ itemId }) => itemId !== item.itemId);
  if (item.quantity === 0 || !view.sale) return { items: others, isAsked: isAsked && others.length > 0 };
  // Only a button joins the queue, not a change of quantity.
  const isResized = items.some(({ itemId, quantity }) => itemId === item.itemId && quantity !== item.quantity);
  const waits = !isResized && mustWait([item], view);
  // Joining the waitlist for one item must not order others that are merely selected.
  const kept = waits && !isAsked && !laterIn(view) ? [] : others;
  const wanted = [...(waits ? withoutProductOf(item.itemId, kept, view.sale) : kept), item];
  return { items: withinLimit(wanted, view), isAsked: isAsked || waits };
}
