import type { SaleSession, SaleView } from '@floodgate/client';
import { useStoredState } from '@floodgate/pages';
import { useEffect, useRef, useState } from 'preact/hooks';
import { isOwnLogin, isShopLogin, type Logins } from '../login/logins.js';
import { useWords } from '../texts/words.js';
import type { EmitStep } from './sale-steps.js';

export type ReservationAction = 'pay' | 'cancel';

interface Options {
  saleId: string;
  logins: Logins;
  emit: EmitStep;
  isPaidInShop: boolean;
}

interface ReservationActions {
  act: (reservationId: string, action: ReservationAction) => void;
  waitsToPay: boolean;
  forgetPay: () => void;
}

/** Pays for a reservation, or cancels it. If the login has expired, the payment continues after the next login in this tab. */
export function useReservationActions(
  session: SaleSession,
  view: SaleView,
  { saleId, logins, emit, isPaidInShop }: Options,
  setPress: (press: { of: string; action: ReservationAction }) => void,
): ReservationActions {
  const { language } = useWords();
  const [waitingId, setWaitingId] = useStoredState<string | null>(`floodgate pay ${saleId}`, null);
  const act = async (reservationId: string, action: ReservationAction): Promise<void> => {
    const reservation = view.reservations.find(({ id }) => id === reservationId);
    if (action === 'pay' && isPaidInShop) return reservation && emit('ordered', reservation);
    // The card of the reservation has loaded this already.
    const { payWhenShown, openProvider } = await import('../checkout/open-provider.js');
    const pay = async (): Promise<void> => {
      const payment = await openProvider((request) => session.pay(reservationId, request), language);
      if (payment.ok || logins.isLoggedIn) return;
      setWaitingId(reservationId);
      if (isShopLogin(logins)) logins.ask();
    };
    setPress({ of: reservationId, action });
    if (action === 'cancel') await session.cancel(reservationId);
    else payWhenShown(reservationId, () => void pay());
  };
  // Only the account that has reserved gets this reservation from the platform.
  const waiting = logins.isLoggedIn ? view.reservations.find(({ id }) => id === waitingId) : undefined;
  useEffect(() => {
    if (!waiting) return;
    setWaitingId(null);
    if (waiting.id === view.toPay?.id && isOwnLogin(logins)) void act(waiting.id, 'pay');
  }, [waiting?.id]);
  const [asksForLogin, setAsksForLogin] = useExpiry(logins, view);
  return {
    act: (reservationId, action) => void act(reservationId, action),
    waitsToPay: waitingId !== null || asksForLogin,
    forgetPay: () => {
      setWaitingId(null);
      setAsksForLogin(false);
    },
  };
}

/** Whether the login has expired while the time to pay runs. A guest's page has no reservations, so it must say where they are. */
function useExpiry(logins: Logins, { toPay }: SaleView): [boolean, (asks: boolean) => void] {
  const state = useState(false);
  const hasToPay = useRef(false);
  if (logins.isLoggedIn) hasToPay.current = !!toPay;
  const hasExpired = !isShopLogin(logins) && logins.hasExpired;
  useEffect(() => state[1](hasExpired && hasToPay.current), [hasExpired]);
  return state;
}
