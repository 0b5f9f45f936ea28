import {
  totalOf,
  type Money,
  type Refusal,
  type ReservationItem,
  type SaleSession,
  type SaleView,
} from '@floodgate/client';
import { useStoredState } from '@floodgate/pages';
import { useEffect, useRef, useState } from 'preact/hooks';
import { isOwnLogin, isShopLogin, type Logins } from '../login/logins.js';
import { laterIn, noChoice, textOf, withinLimit, withoutProductOf, type Choice, type Later } from './choice.js';
import { beginSteps, type EmitStep } from './sale-steps.js';
import { useChoice, type KeptChoice } from './use-choice.js';
import { useReservationActions, type ReservationAction } from './use-reservation-actions.js';
import { useTurn } from './use-turn.js';

type MaxTotal = Choice['maxTotal'];

/** A press on a button of an item or a reservation, by its id, or of all selected items. */
interface Press {
  of: string;
  action: 'buy' | ReservationAction;
  /** What the buyer wants to reserve. */
  items?: readonly ReservationItem[];
  maxTotal?: MaxTotal;
}

export const selection = 'selection';

/** A press that waits for the login. After this time, it was probably forgotten. */
interface EarlyPress {
  of: string;
  items: readonly ReservationItem[];
  maxTotal: MaxTotal;
  atMs: number;
}
const forgottenMs = 10 * 60_000;

export interface Purchase {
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
  /** Whether that button was "Pay": the login has expired since the reservation. */
  waitsToPay: boolean;
  /** Whether the limit of unpaid reservations allows no further one. `UnpaidBanner` finds that out, and says why. */
  isBarred: boolean;
  setBarred: (isBarred: boolean) => void;
  /** Whether the shop's page takes the payment. */
  isPaidInShop: boolean;
  /** Why the last press failed, if it was for this item, this reservation or the selection. A changed price has a card of its own. */
  refusalOf: (id: string) => Refusal | null;
  /** @param maxTotal by default what the page shows now */
  buy: (of: string, items: readonly ReservationItem[], maxTotal?: MaxTotal) => void;
  /** Selects an item, or removes it with a quantity of 0. */
  choose: (itemId: string, quantity: number) => void;
  clear: () => void;
  /** Repeats the last attempt to reserve. */
  again: () => void;
  act: (reservationId: string, action: ReservationAction) => void;
  forgetLogin: () => void;
}

interface Options {
  saleId: string;
  logins: Logins;
  account: string | null | undefined;
  emit: EmitStep;
  isPaidInShop: boolean;
}

/** After these refusals, the page tries again by itself as soon as the cause is gone. */
const passing: readonly Refusal['code'][] = ['NO_ANSWER', 'SALE_PAUSED', 'SALE_NOT_OPEN'];

/** What the buyer selects and presses in a sale. A press without a login continues after the login. */
export function usePurchase(session: SaleSession, view: SaleView, options: Options): Purchase {
  const { saleId, logins, account, isPaidInShop } = options;
  const { isLoggedIn } = logins;
  const kept = useChoice(logins, saleId, account);
  const { press, setPress, newest, reserve, ask } = useReserving(session, view, kept, options);
  const [early, setEarly] = useStoredState<EarlyPress | null>(`floodgate press ${saleId}`, null);
  const later = laterIn(view);
  const { act, waitsToPay, forgetPay } = useReservationActions(session, view, options, setPress);
  const [isBarred, setBarred] = useState(false);

  const buy: Purchase['buy'] = (of, items, maxTotal = shownTotal(view, items)) => {
    if (view.busy) return;
    const mustWait = view.phase === 'upcoming' || view.canReserve === 'at-turn';
    if (mustWait) ask({ items, maxTotal });
    // A shop's page hears `floodgate-refused` if a guest presses.
    else if (isLoggedIn || isShopLogin(logins)) void reserve(of, items, maxTotal);
    if (isLoggedIn || account !== null) return;
    setEarly({ of, items, maxTotal, atMs: Date.now() });
    if (isShopLogin(logins)) logins.ask();
  };
  const canContinue = early !== null && !!account && (view.canReserve !== null || later !== null);
  useEffect(() => {
    if (!canContinue) return;
    setEarly(null);
    const { items, isAsked } = kept.read();
    const isAtTurn = later === 'opening' || (isAsked && textOf(items) === textOf(early.items));
    if (!isAtTurn && Date.now() - early.atMs < forgottenMs && isOwnLogin(logins))
      buy(early.of, early.items, early.maxTotal);
  }, [canContinue]);

  const choose = (itemId: string, quantity: number): void => {
    if (press?.of === selection && !view.busy) setPress(null);
    const choice = withItem(kept.read(), { itemId, quantity }, view);
    kept.write(choice.isAsked ? { ...choice, maxTotal: shownTotal(view, choice.items) } : choice);
  };
  const { items: chosen, isAsked = false, maxTotal } = kept.read();
  const refusal = view.refusal?.code === 'PRICE_CHANGED' ? null : view.refusal;
  return {
    press,
    newest,
    chosen,
    later,
    isAsked,
    maxTotal,
    isLoggedIn,
    needsLogin: (early !== null || waitsToPay) && !isLoggedIn,
    waitsToPay,
    isBarred,
    setBarred,
    isPaidInShop,
    refusalOf: (id) => (press?.of === id && !(isBarred && press.action === 'buy') ? refusal : null),
    buy,
    choose,
    clear: () => {
      if (press?.of === selection && !view.busy) setPress(null);
      kept.write(noChoice);
      setEarly(null);
    },
    again: () => void (press?.items && buy(press.of, press.items, press.maxTotal)),
    act,
    forgetLogin: () => {
      setEarly(null);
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
  return { items: withinLimit(wanted, view.sale, view.reservations), isAsked: later !== null };
}

/** Reserves at a press or at the buyer's turn, and keeps the choice in step with the result. */
function useReserving(session: SaleSession, view: SaleView, kept: KeptChoice, options: Options) {
  const { saleId, logins, account, emit } = options;
  const [press, setPress] = useState<Press | null>(null);
  const [newest, setNewest] = useState<string | null>(null);
  const isPressed = useRef(false);

  const reserved = (reservationId: string, items: readonly ReservationItem[]): void => {
    kept.write({ items: kept.read().items.filter((one) => !items.some(({ itemId }) => itemId === one.itemId)) });
    beginSteps(reservationId);
    setNewest(reservationId);
    emit('reserved', { reservationId });
  };
  const reserve = async (
    of: string,
    items: readonly ReservationItem[],
    maxTotal: MaxTotal,
    isByPress = true,
  ): Promise<void> => {
    setPress({ of, action: 'buy', items, maxTotal });
    isPressed.current = isByPress;
    const result = await session.reserve(items, { maxTotal, waitsForReturns: true });
    if (result.ok) return reserved(result.value.reservationId, items);
    if (wasReplaced(result)) return;
    if (!isByPress && !passing.includes(result.code)) kept.write({ items: kept.read().items, maxTotal });
    emit('refused', result);
  };
  /** Asks for the items at the turn. That replaces a refused press, and a request that waits with another total. */
  const ask = (choice: Choice): void => {
    setPress(null);
    if (choice.maxTotal?.amount !== press?.maxTotal?.amount) session.stopWanting();
    kept.write({ ...choice, isAsked: true });
  };
  useTurn(kept, view, {
    client: logins.client,
    saleId,
    account,
    reserve: (items, maxTotal) => reserve(selection, items, maxTotal, false),
    onFound: (reservationId, items) => {
      reserved(reservationId, items);
      void session.refresh();
    },
  });

  useEffect(() => {
    if (view.phase === 'ended') kept.write(noChoice);
  }, [view.phase, kept.name]);

  // The gateway may know of a line before the page does. Then the session waits, but only the kept choice survives a reload.
  const { items, isAsked } = kept.read();
  const asked = isAsked ? textOf(items) : '';
  useEffect(() => {
    if (view.wanted === null) return;
    if (isPressed.current) kept.write({ items: view.wanted, isAsked: true, maxTotal: press?.maxTotal });
    if (isPressed.current || textOf(view.wanted) !== asked) session.stopWanting();
    isPressed.current = false;
  }, [view.wanted, asked]);
  return { press, setPress, newest, reserve, ask };
}

/** Whether the buyer has chosen something else before the number was called. */
const wasReplaced = (refusal: Refusal): boolean => refusal.code === 'RATE_LIMITED' && refusal.counter !== undefined;
