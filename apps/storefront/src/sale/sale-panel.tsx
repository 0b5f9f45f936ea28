import { isRaffle, openSale, refusalText, type Refusal, type SaleSession, type SaleView } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { isShopLogin, type Logins } from '../login/logins.js';
import { useMailLanguage } from '../login/mail-language.js';
import { useAccount } from '../login/use-account.js';
import { useRaffleScript } from '../scripts/scripts.js';
import { useWords } from '../texts/words.js';
import { StillLoading } from './outdated-banner.js';
import { RacePanel } from './race-panel.js';
import { beginSteps, emitStates, type EmitStep } from './sale-steps.js';
import { StateNotice } from './state/state-notice.js';
import { useBuyerState } from './state/use-buyer-state.js';
import { useCall } from './state/use-call.js';
import { usePresses } from './request/use-purchase.js';

interface Props {
  saleId: string;
  logins: Logins;
  emit: EmitStep;
  /** The shop's page takes the payment: it hears `floodgate-ordered`. */
  isPaidInShop: boolean;
  /** The link back to the sale, if the storefront shows another page while the buyer's request goes on. */
  awayFrom: string | null;
}

/** Loads and follows a sale, and shows it as a race or as a raffle. */
export function SalePanel({ saleId, logins, emit, isPaidInShop, awayFrom }: Props): JSX.Element {
  const { client } = logins;
  const session = useMemo(() => openSale(client, saleId), [client, saleId]);
  const view = useView(session);
  // A login loads the reservations of its account.
  const account = useAccount(logins, session.refresh, view.sale);
  useMailLanguage(client, account, isShopLogin(logins));
  const options = { saleId, logins, account, emit, isPaidInShop };
  const presses = usePresses(session, view, options);
  const onServed = (reservationId: string): void => showServed(reservationId, session, emit);
  const purchase = useBuyerState(view, presses, options);
  useCall(purchase.state);
  const showsRaffle = isRaffle(view.sale);
  const raffle = useRaffleScript(showsRaffle);
  useEffect(() => emitStates(view.reservations, emit), [view.reservations, presses.newest]);
  const { sale, phase } = view;
  useEmitShown(awayFrom ? null : sale, emit);
  if (awayFrom) return <StateNotice state={purchase.state} saleUrl={awayFrom} />;
  if (!sale || phase === 'loading' || (showsRaffle && !raffle))
    return <Loading refusal={view.outdated} onRetry={() => void session.refresh()} />;
  if (raffle && showsRaffle)
    return (
      <raffle.RafflePanel
        session={session}
        view={view}
        sale={sale}
        logins={logins}
        account={account}
        purchase={purchase}
        emit={emit}
        onServed={onServed}
      />
    );
  return <RacePanel session={session} view={view} sale={sale} logins={logins} account={account} purchase={purchase} />;
}

/** Shows a reservation that the platform has made for a raffle's winner. */
function showServed(reservationId: string, session: SaleSession, emit: EmitStep): void {
  beginSteps(reservationId);
  emit('reserved', { reservationId });
  void session.refresh();
}

/** Tells the page around the panel which sale it shows. */
function useEmitShown(sale: SaleView['sale'], emit: EmitStep): void {
  const { title, shop, activityId, activityTitle } = sale ?? {};
  // Before the browser paints, so that the sale appears in the shop's colours and font.
  useLayoutEffect(() => {
    if (title !== undefined) emit('shown', { title, shop, activityId, activityTitle });
  }, [title, JSON.stringify(shop)]);
}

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
    <StillLoading />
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
