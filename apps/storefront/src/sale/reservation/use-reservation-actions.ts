import type { SaleSession, SaleView } from '@floodgate/client';
import { useStoredState } from '@floodgate/pages';
import { useEffect, useState } from 'preact/hooks';
import { openProvider } from '../../checkout/open-provider.js';
import { isOwnLogin, isShopLogin, type Logins } from '../../login/logins.js';
import { payWhenShown } from '../../recipient/before-paying.js';
import { useWords } from '../../texts/words.js';
import type { EmitStep } from '../sale-steps.js';

export type ReservationAction = 'pay' | 'cancel';

interface Options {
  saleId: string;
  logins: Logins;
  emit: EmitStep;
  isPaidInShop: boolean;
}

export interface ReservationActions {
  act: (reservationId: string, action: ReservationAction) => void;
  /** Whether the buyer has pressed "Pay" after the login had expired. */
  waitsToPay: boolean;
  /** The provider's address, if the frame around the element has not let the page open it. */
  blockedUrl: string | null;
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
  const [blockedUrl, setBlockedUrl] = useState<string | null>(null);
  const act = async (reservationId: string, action: ReservationAction): Promise<void> => {
    const reservation = view.reservations.find(({ id }) => id === reservationId);
    if (action === 'pay' && isPaidInShop) return reservation && emit('ordered', reservation);
    const pay = async (): Promise<void> => {
      // Not before the address is there: until its own request, the press would show the refusal of an earlier one.
      setPress({ of: reservationId, action });
      const payment = await openProvider((request) => session.pay(reservationId, request), {
        orderId: reservationId,
        gateway: logins.client.url,
        language,
        onBlocked: setBlockedUrl,
      });
      if (payment.ok || logins.isLoggedIn) return;
      setWaitingId(reservationId);
      if (isShopLogin(logins)) logins.ask();
    };
    if (action === 'pay') return payWhenShown(reservationId, () => void pay());
    setPress({ of: reservationId, action });
    await session.cancel(reservationId);
  };
  // Only the account that has reserved gets this reservation from the platform.
  const waiting = logins.isLoggedIn ? view.reservations.find(({ id }) => id === waitingId) : undefined;
  useEffect(() => {
    if (!waiting) return;
    setWaitingId(null);
    if (waiting.id === view.toPay?.id && isOwnLogin(logins)) void act(waiting.id, 'pay');
  }, [waiting?.id]);
  return {
    act: (reservationId, action) => void act(reservationId, action),
    waitsToPay: waitingId !== null,
    blockedUrl,
    forgetPay: () => setWaitingId(null),
  };
}
