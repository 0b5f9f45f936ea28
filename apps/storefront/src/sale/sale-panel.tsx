import {
  isRaffle,
  openSale,
  refusalText,
  type Place,
  type Refusal,
  type SaleSession,
  type SaleView,
} from '@floodgate/client';
import { useLater } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { ShopLogin, type Logins } from '../login/logins.js';
import { useMailLanguage } from '../login/mail-language.js';
import { ProductList } from './product/product-list.js';
import { GetReady } from '../recipient/get-ready.js';
import { WithReminder } from '../remind/with-reminder.js';
import { useWords } from '../texts/words.js';
import { Dock } from './dock.js';
import { OutdatedNotice } from './outdated-notice.js';
import { ReservationCard } from './reservation-card.js';
import { ReservationList } from './reservation-list.js';
import { SaleLogin, useAccount } from './sale-login.js';
import { SaleStatus } from './sale-status.js';
import { beginSteps, tellStates, type TellStep } from './sale-steps.js';
import { usePurchase, type Purchase } from './use-purchase.js';
import { useWish } from './use-wish.js';

interface Props {
  saleId: string;
  logins: Logins;
  tell: TellStep;
  /** The shop's page takes the payment: it hears `floodgate-ordered`. */
  isPaidInShop?: boolean;
}

/** A whole sale: what the buyer has reserved, the state of the sale, and the items. */
export function SalePanel({ saleId, logins, tell, isPaidInShop = false }: Props): JSX.Element {
  const { client } = logins;
  const session = useMemo(() => openSale(client, saleId), [client, saleId]);
  const view = useView(session);
  // A login loads the reservations of its account.
  const account = useAccount(logins, session.refresh, view.sale);
  useMailLanguage(client, account, logins instanceof ShopLogin);
  const purchase = usePurchase(session, view, { saleId, logins, account, tell, isPaidInShop });
  const onServed = (reservationId: string): void => showServed(reservationId, session, tell);
  const wishing = useWish(client, view.sale, { isLoggedIn: logins.isLoggedIn, onServed });
  const showsRaffle = isRaffle(view.sale);
  const raffle = useLater(showsRaffle, () => import('./raffle/raffle-panel.js'));
  const wish = useLater(!!wishing?.waiting || !!wishing?.wasRemoved, () => import('./wish-card.js'));
  const card = useLater(view.place !== null, () => import('./line-card.js'));
  const acceptsCodes = view.sale?.acceptsCodes === true;
  const mayUseCode = view.needsCode || (acceptsCodes && view.phase !== 'ended' && view.reservations.length === 0);
  const code = useLater(mayUseCode, () => import('./code-form.js'));
  const limit = view.sale?.limits.unpaidReservations;
  const unpaid = useLater(!!limit && !!account, () => import('../unpaid/unpaid-notice.js'));
  useEffect(() => tellStates(view.reservations, tell), [view.reservations]);
  const { sale, phase, reservations } = view;
  useTellShown(sale, tell);
  if (!sale || phase === 'loading' || (showsRaffle && !raffle))
    return <Loading refusal={view.outdated} onRetry={() => void session.refresh()} />;
  if (raffle && showsRaffle)
    return <raffle.RafflePanel {...{ session, view, sale, logins, account, purchase, tell, onServed }} />;
  const place = shownPlace(view);
  const line = { stopWanting: purchase.clear, recallPlace: session.recallPlace };
  return (
    <>
      <OutdatedNotice refusal={view.outdated} />
      <section class="sale">
        <ReservationList reservations={reservations} nowMs={client.clock.now()}>
          {(reservation) => <ReservationCard key={reservation.id} {...{ reservation, sale, client, view, purchase }} />}
        </ReservationList>
        <SaleStatus
          sale={sale}
          view={view}
          clock={client.clock}
          pictureBase={client.url}
          hasPlace={place !== null}
          isBrief={place !== null || reservations.some(({ state }) => state !== 'RELEASED')}
        />
        {unpaid && limit && account && (
          <unpaid.UnpaidNotice key={account} {...{ client, saleId, limit, view }} onBarred={purchase.setBarred} />
        )}
        {place && card && (
          <card.LineCard
            {...{ place, sale }}
            view={withChoice(view, purchase)}
            session={line}
            pictureBase={client.url}
          />
        )}
        {wish && wishing && <wish.WaitlistStatus wishing={wishing} sale={sale} />}
        <WithReminder {...{ logins, sale, phase, account }}>
          {account === null && <SaleLogin {...{ logins, phase, acceptsCodes, purchase }} />}
        </WithReminder>
        {code && mayUseCode && account && (
          <code.CodeForm
            key={account}
            {...{ session, client, saleId, account }}
            isRefused={view.needsCode}
            onAdmitted={purchase.again}
          />
        )}
        <ProductList {...{ view, sale, purchase, wishing }} pictureBase={client.url} />
        <GetReady {...{ sale, client, account }} isWaiting={purchase.later !== null} isCommitted={purchase.isAsked} />
        <Dock sale={sale} clock={client.clock} view={view} purchase={purchase} />
      </section>
    </>
  );
}

/** Shows a reservation that the platform has made for a wish or a winner. */
function showServed(reservationId: string, session: SaleSession, tell: TellStep): void {
  beginSteps(reservationId);
  tell('reserved', { reservationId });
  void session.refresh();
}

/** The line shows the kept choice: it is what the page reserves at the turn. */
const withChoice = (view: SaleView, { isAsked, later, chosen }: Purchase): SaleView => ({
  ...view,
  wanted: isAsked && view.phase !== 'upcoming' && later ? chosen : null,
});

/** Tells the page around the panel which sale it shows. */
function useTellShown(sale: SaleView['sale'], tell: TellStep): void {
  const { title, shop, activityId, activityTitle } = sale ?? {};
  useEffect(() => {
    if (title !== undefined) tell('shown', { title, shop, activityId, activityTitle });
  }, [title, JSON.stringify(shop)]);
}

/**
 * The place in the waiting line, if it still matters to the buyer. It does not after the buyer has reserved at the turn, or has missed the
 * turn and nothing is left.
 */
const shownPlace = ({ place, phase, reservations }: SaleView): Place | null => {
  if (!place || phase === 'ended' || (phase === 'paused' && place.state === 'called')) return null;
  const hasReserved = reservations.some(({ state }) => state !== 'RELEASED');
  if (place.state === 'late') return phase === 'open' && !hasReserved ? place : null;
  return hasReserved && (place.state === 'called' || place.state === 'over') ? null : place;
};

function Loading({ refusal, onRetry }: { refusal: Refusal | null; onRetry: () => void }): JSX.Element {
  const { t, language } = useWords();
  return refusal ? (
    <div class="empty card" role="alert">
      <p>{refusalText(refusal, language)}</p>
      {refusal.code === 'NO_ANSWER' && refusal.blockedOrigin && (
        <p lang="en" class="advice">
          {refusal.detail}
        </p>
      )}
      <button onClick={onRetry}>{t.retry}</button>
    </div>
  ) : (
    <p class="empty" role="status">
      {t.loading}
    </p>
  );
}

function useView(session: SaleSession): SaleView {
  const [view, setView] = useState(session.view);
  useEffect(() => {
    setView(session.view);
    return session.subscribe(() => setView(session.view));
  }, [session]);
  return view;
}
