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
import { isOneProduct } from '../product/products.js';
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
  /** What the buyer waits for. Meanwhile, selecting an item asks the page to reserve it at the buyer's turn. */
  later: Later;
  /** Whether the selected items are reserved at the buyer's turn. */
  isAsked: boolean;
  /** The total that the buyer has accepted for them. */
  maxTotal: MaxTotal;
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
  const { press, setPress, newest, reserve, ask } = useReserving(session, view, kept, options);
  const later = laterIn(view);
  const { forgetPay, ...actions } = useReservationActions(session, view, options, setPress);
  const [isBarred, setBarred] = useState(false);

  const buy: Presses['buy'] = (of, items, maxTotal = shownTotal(view, items)) => {
    if (view.busy) return;
    // A request goes on as a request, so that only one of the two is reserved.
    const isRequest = kept.read().isAsked && (of === selection || isOneProduct(view.sale?.items ?? []));
    if (later || isRequest) ask({ items, maxTotal });
    // A shop's page hears `floodgate-refused` if a guest presses.
    else if (logins.isLoggedIn || isShopLogin(logins)) void reserve({ of, items, maxTotal });
    if (logins.isLoggedIn || account === undefined) return;
    early.keep({ of, items, maxTotal });
    if (isShopLogin(logins)) logins.ask();
  };
  const proceed = ({ of, items, maxTotal }: BuyPress): void => buy(of, items, maxTotal);
  const early = useEarlyPress(saleId, logins, account && isLoggedIn && (view.canReserve || later) ? proceed : null);

  const choose = (itemId: string, quantity: number): void => {
    if (press?.of === selection && !view.busy) setPress(null);
    const choice = withItem(kept.read(), { itemId, quantity }, view);
    kept.write(choice.isAsked ? { ...choice, maxTotal: shownTotal(view, choice.items) } : choice);
  };
  const { items: chosen, isAsked = false, maxTotal, refusal = null } = kept.read();
  return {
    ...actions,
    press,
    newest,
    chosen,
    later,
    isAsked,
    maxTotal,
    isLoggedIn,
    needsLogin: (early.isWaiting || actions.waitsToPay) && !isLoggedIn,
    isBarred,
    setBarred,
    isPaidInShop,
    refusalOf: (id) => {
      if (id === selection && isAsked) return null;
      if (press?.of === id) return isBarred && press.action === 'buy' ? null : view.refusal;
      return id === selection ? refusal : null;
    },
    buy,
    choose,
    clear: () => {
      if (press?.action === 'buy' && !view.busy) setPress(null);
      kept.write(noChoice);
      early.keep(null);
    },
    again: () => void (press?.items && buy(press.of, press.items, press.maxTotal)),
    forgetLogin: () => {
      early.keep(null);
      forgetPay();
    },
  };
}

const shownTotal = ({ sale }: SaleView, items: readonly ReservationItem[]): Money | null =>
  sale && totalOf(sale, items);

/** The choice with this quantity of an item. */
function withItem({ items, isAsked = false }: Choice, item: ReservationItem, view: SaleView): Choice {
  const others = items.filter(({ itemId }) => itemId !== item.itemId);
  if (item.quantity === 0 || !view.sale) return { items: others, isAsked: isAsked && others.length > 0 };
  const later = laterIn(view);
  const wanted = [...(later ? withoutProductOf(item.itemId, others, view.sale) : others), item];
  return { items: withinLimit(wanted, view), isAsked: isAsked || later !== null };
}
