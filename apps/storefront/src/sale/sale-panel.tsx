import { isRaffle, refusalText, type Refusal, type SaleSession, type SaleView } from '@floodgate/client';
import { ChoiceContext } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect } from 'preact/hooks';
import { isShopLogin } from '../login/logins.js';
import { useMailLanguage } from '../login/mail-language.js';
import { useProductsScript, useRaffleScript, useSalesScript, useSecondScript } from '../scripts/scripts.js';
import { useWords } from '../texts/words.js';
import { StillLoading } from './outdated-banner.js';
import { isOneProduct } from './product/products.js';
import { RacePanel } from './race-panel.js';
import { beginSteps, emitStates, type EmitStep } from './sale-steps.js';
import { usePurchase, type Purchase, type PurchaseProps } from './request/use-purchase.js';

interface Props extends PurchaseProps {
  /** The link back to the sale, if the storefront shows another page while the buyer's request goes on. */
  awayFrom: string | null;
}

/** Loads and follows a sale, and shows it as a race or as a raffle. */
export function SalePanel(props: Props): JSX.Element {
  const { saleId, logins, emit, awayFrom } = props;
  const purchase = usePurchase(props);
  const { view, state } = purchase;
  useMailLanguage(logins.client, state.account, isShopLogin(logins));
  useEffect(() => emitStates(view.reservations, emit), [view.reservations, purchase.newest]);
  useEmitShown(awayFrom ? null : view.sale, emit);
  const second = useSecondScript(!!awayFrom);
  // Only a page that follows an activity has loaded this script.
  const lists = useSalesScript(false);
  const activityId = view.sale?.activityId;
  return (
    <>
      {second && <second.TabAlert state={state} />}
      {lists && activityId && <lists.SessionHold activityId={activityId} saleId={saleId} view={view} state={state} />}
      {awayFrom ? (
        second && <second.StateNotice state={state} saleUrl={awayFrom} />
      ) : (
        <ChoiceContext.Provider value={state.itemsAfterLogin ?? state.request ?? pickedItems(purchase)}>
          <ShownSale {...props} purchase={purchase} />
        </ChoiceContext.Provider>
      )}
    </>
  );
}

/** On the page of a single product, the selection is only the variant that is shown. */
const pickedItems = ({ view: { sale }, state: { items }, quantity }: Purchase): Purchase['state']['items'] =>
  sale && isOneProduct(sale.items) ? items.map(({ itemId }) => ({ itemId, quantity })) : items;

function ShownSale({ logins, emit, purchase }: Props & { purchase: Purchase }): JSX.Element {
  const { session, view } = purchase;
  const { sale, phase } = view;
  const { account } = view.state;
  const onServed = (reservationId: string): void => showServed(reservationId, session, emit);
  const showsRaffle = isRaffle(sale);
  const raffle = useRaffleScript(showsRaffle);
  const hasSeveral = !!sale && !isOneProduct(sale.items);
  const products = useProductsScript(hasSeveral);
  if (!sale || phase === 'loading' || (showsRaffle && !raffle) || (hasSeveral && !products))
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
  const { id: saleId, title, shop, merchantId, activityId, activityTitle } = sale ?? {};
  // Before the browser paints, so that the sale appears in the shop's colours and font.
  useLayoutEffect(() => {
    if (saleId && title !== undefined) emit('shown', { saleId, title, shop, merchantId, activityId, activityTitle });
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
