import type { Refusal, ReservationItem, SaleSession, SaleView } from '@floodgate/client';
import { LoginStore, useStoredState } from '@floodgate/pages';
import { useEffect, useState } from 'preact/hooks';
import type { Logins } from '../login/logins.js';
import { beginSteps, type TellStep } from './sale-steps.js';

type ReservationAction = 'pay' | 'cancel';

/** A press on a button of an item or a reservation, by its id, or of all selected items. */
interface Press {
  of: string;
  action: 'buy' | ReservationAction;
  /** What the buyer wants to reserve. */
  items?: readonly ReservationItem[];
}

export const selection = 'selection';

/** A press that waits for the login. After this time, it was probably forgotten. */
interface EarlyPress {
  of: string;
  items: readonly ReservationItem[];
  atMs: number;
}
const forgottenMs = 10 * 60_000;

export interface Purchase {
  press: Press | null;
  /** The id of the reservation that the buyer has just made. */
  newest: string | null;
  /** The selected items, which are reserved together. */
  chosen: readonly ReservationItem[];
  /** Whether the buyer has pressed a button that needs a login. */
  needsLogin: boolean;
  /** Whether the shop's page takes the payment. */
  isPaidInShop: boolean;
  /** Why the last press failed, if it was for this item, this reservation or the selection. */
  refusalOf: (id: string) => Refusal | null;
  buy: (of: string, items: readonly ReservationItem[]) => void;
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
  isLoggedIn: boolean;
  tell: TellStep;
  isPaidInShop: boolean;
}

/** What the buyer selects and presses in a sale. A press without a login continues after the login. */
export function usePurchase(session: SaleSession, view: SaleView, options: Options): Purchase {
  const { saleId, logins, isLoggedIn, tell, isPaidInShop } = options;
  const [press, setPress] = useState<Press | null>(null);
  const [newest, setNewest] = useState<string | null>(null);
  const [chosen, setChosen] = useStoredState<readonly ReservationItem[]>(`floodgate selection ${saleId}`, []);
  const [early, setEarly] = useStoredState<EarlyPress | null>(`floodgate press ${saleId}`, null);

  const reserve = async (of: string, items: readonly ReservationItem[]): Promise<void> => {
    setPress({ of, action: 'buy', items });
    const result = await session.reserve(items);
    if (!result.ok) return wasReplaced(result) ? undefined : tell('refused', result);
    if (of === selection) setChosen([]);
    beginSteps(result.value.reservationId);
    setNewest(result.value.reservationId);
    tell('reserved', { reservationId: result.value.reservationId });
  };
  const buy = (of: string, items: readonly ReservationItem[]): void => {
    if (view.busy) return;
    if (isLoggedIn || !(logins instanceof LoginStore)) void reserve(of, items);
    else setEarly({ of, items, atMs: Date.now() });
  };
  const canContinue = early !== null && isLoggedIn && view.canReserve !== null;
  useEffect(() => {
    if (!canContinue) return;
    setEarly(null);
    if (Date.now() - early.atMs < forgottenMs) void reserve(early.of, early.items);
  }, [canContinue]);

  const act = async (reservationId: string, action: ReservationAction): Promise<void> => {
    const reservation = view.reservations.find(({ id }) => id === reservationId);
    if (action === 'pay' && isPaidInShop) return reservation && tell('ordered', reservation);
    setPress({ of: reservationId, action });
    if (action === 'cancel') return void (await session.cancel(reservationId));
    const payment = await session.pay(reservationId, { returnUrl: location.href });
    if (payment.ok) location.assign(payment.value.redirectUrl);
  };
  return {
    press,
    newest,
    chosen,
    needsLogin: early !== null && !isLoggedIn,
    isPaidInShop,
    refusalOf: (id) => (press?.of === id ? view.refusal : null),
    buy,
    choose: (itemId, quantity) => {
      const others = chosen.filter((one) => one.itemId !== itemId);
      setChosen(quantity > 0 ? [...others, { itemId, quantity }] : others);
    },
    clear: () => setChosen([]),
    again: () => void (press?.items && reserve(press.of, press.items)),
    act: (reservationId, action) => void act(reservationId, action),
    forgetLogin: () => setEarly(null),
  };
}

/** Whether the buyer has chosen something else before the number was called. */
const wasReplaced = (refusal: Refusal): boolean => refusal.code === 'RATE_LIMITED' && refusal.counter !== undefined;
