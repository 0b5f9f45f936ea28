import { type Sale, type SaleSession, type SaleView } from '@floodgate/client';
import type { JSX } from 'preact';
import type { Logins } from '../login/logins.js';
import { PaymentMeans } from '../checkout/payment-means.js';
import { GetReady } from '../recipient/get-ready.js';
import { Reminders } from '../remind/reminders.js';
import { useProductsScript, useSecondScript } from '../scripts/scripts.js';
import { laterIn } from './choice.js';
import { Dock } from './dock.js';
import { OutdatedBanner } from './outdated-banner.js';
import { isLoginCard, OwnReservations } from './reservation/own-reservations.js';
import { isOneProduct } from './product/products.js';
import { Showcase } from './product/showcase.js';
import { SaleLogin } from './sale-login.js';
import { SaleTerms } from './sale-terms.js';
import { StateBand } from './state/state-band.js';
import type { Purchase } from './request/use-purchase.js';

interface Props {
  session: SaleSession;
  view: SaleView;
  sale: Sale;
  logins: Logins;
  account: string | null | undefined;
  purchase: Purchase;
}

/** A sale in which the first buyers get the units: what the buyer has reserved, the state of the sale, and the items. */
export function RacePanel(props: Props): JSX.Element {
  const { view, sale, logins, account, purchase } = props;
  const { client } = logins;
  const { clock } = client;
  const { phase } = view;
  const { state } = purchase;
  const isPage = isOneProduct(sale.items);
  const second = useSecondScript();
  // A product page shows a choice that is no request by its options.
  const hasChoice =
    (phase !== 'ended' || !!view.wanted) && (!!state.request || (!isPage && state.selection.length > 0));
  const products = useProductsScript(!isPage);
  const Choice = second && (isPage ? second.ChoiceBar : products?.Cart);
  const choice = hasChoice && Choice && <Choice sale={sale} purchase={purchase} pictureBase={client.url} />;
  const login = !isLoginCard(state) && (
    <SaleLogin logins={logins} sale={sale} phase={phase} account={account} purchase={purchase} />
  );
  // Otherwise the button of a product leads to the login, which is too late in a first-come sale.
  const isLoginFirst = phase === 'ended' || sale.acceptsCodes === true || !!sale.firstCome;
  // The order's card explains the delay, and the banner would ask the buyer to try again.
  const isOrderDelayed = sale.firstCome && state.name === 'reserving' && view.outdated?.status === 503;
  return (
    <>
      <OutdatedBanner refusal={isOrderDelayed ? null : view.outdated} />
      <section class="sale" data-state={state.name}>
        <OwnReservations sale={sale} logins={logins} view={view} purchase={purchase} />
        <Showcase
          view={view}
          sale={sale}
          purchase={purchase}
          pictureBase={client.url}
          band={<StateBand sale={sale} view={view} state={state} clock={clock} hasDock={!isPage && !!choice} />}
          notes={
            <>
              {isPage && choice}
              <Notes {...props} />
              {isLoginFirst && login}
            </>
          }
          offers={
            <GetReady
              sale={sale}
              client={client}
              account={account}
              isWaiting={(phase === 'upcoming' || laterIn(view) !== null) && !('reservation' in state)}
              isCommitted={!!state.request}
            />
          }
          reminders={<Reminders logins={logins} sale={sale} phase={phase} account={account} />}
          facts={
            <>
              <SaleTerms sale={sale} view={view} clock={clock} />
              {phase !== 'ended' && !purchase.isPaidInShop && <PaymentMeans sale={sale} client={client} />}
              {second && <second.DrawProof entry={view.entry} />}
              {second && <second.ExclusionNote sale={sale} />}
            </>
          }
        >
          {!isLoginFirst && login}
        </Showcase>
        <Dock clock={clock} purchase={purchase}>
          {!isPage && choice}
        </Dock>
      </section>
    </>
  );
}

/** The details of the buyer's state, and what only some sales have: a limit of unpaid reservations, and invitation codes. */
function Notes({ session, view, sale, logins, account, purchase }: Props): JSX.Element {
  const { client } = logins;
  const { id: saleId, acceptsCodes } = sale;
  const { state } = purchase;
  const second = useSecondScript();
  const mayUseCode = !!acceptsCodes && (view.needsCode || (view.phase !== 'ended' && view.reservations.length === 0));
  return (
    <>
      {second && account && <second.UnpaidBanner view={purchase.view} />}
      {state.place && second && <second.PlaceCard state={state} />}
      {second && mayUseCode && account && (
        <second.CodeForm
          key={account}
          session={session}
          client={client}
          saleId={saleId}
          account={account}
          isRefused={view.needsCode}
          onAdmitted={() => void (state.attempt?.items && purchase.session.buy(state.attempt.items, state.attempt))}
        />
      )}
    </>
  );
}
