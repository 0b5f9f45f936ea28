import type { Place, Sale, SaleSession, SaleView } from '@floodgate/client';
import { useLater } from '@floodgate/pages';
import type { JSX } from 'preact';
import type { Logins } from '../login/logins.js';
import { PaymentMeans } from '../checkout/payment-means.js';
import { GetReady } from '../recipient/get-ready.js';
import { Reminders } from '../remind/reminders.js';
import { Dock } from './dock.js';
import { OutdatedBanner } from './outdated-banner.js';
import { OwnReservations } from './own-reservations.js';
import { isOneProduct } from './product/products.js';
import { Showcase } from './product/showcase.js';
import { SaleLogin } from './sale-login.js';
import { SaleHint, SaleStatus, SaleTerms } from './sale-status.js';
import type { Purchase } from './use-purchase.js';
import type { WaitlistState } from './waitlist-follower.js';

interface Props {
  session: SaleSession;
  view: SaleView;
  sale: Sale;
  logins: Logins;
  account: string | null | undefined;
  purchase: Purchase;
  waitlistState: WaitlistState | null;
}

/** A sale in which the first buyers get the units: what the buyer has reserved, the state of the sale, and the items. */
export function RacePanel(props: Props): JSX.Element {
  const { view, sale, logins, account, purchase, waitlistState } = props;
  const { client } = logins;
  const { clock } = client;
  const { phase } = view;
  const place = shownPlace(view, view.wanted !== null || !!waitlistState?.waiting);
  const isPage = isOneProduct(sale.items);
  const hasChoice = phase !== 'ended' && purchase.chosen.length > 0;
  const bar = useLater(hasChoice, () => import('./choice-bar.js'));
  const choice = hasChoice && bar && <bar.ChoiceBar sale={sale} view={view} purchase={purchase} />;
  const login = <SaleLogin logins={logins} sale={sale} phase={phase} account={account} purchase={purchase} />;
  // Otherwise the button of a product leads to the login.
  const isLoginFirst = phase === 'ended' || sale.acceptsCodes === true;
  return (
    <>
      <OutdatedBanner refusal={view.outdated} />
      <section class="sale">
        <OwnReservations sale={sale} client={client} view={view} purchase={purchase} />
        <Showcase
          view={view}
          sale={sale}
          purchase={purchase}
          waitlistState={waitlistState}
          pictureBase={client.url}
          band={<SaleStatus sale={sale} view={view} clock={clock} place={place} />}
          notes={
            <>
              {isPage && choice}
              <Notes {...props} place={place} />
              {isLoginFirst && login}
              {!isPage && <Reminders logins={logins} sale={sale} phase={phase} account={account} />}
            </>
          }
          offers={
            <>
              <GetReady
                sale={sale}
                client={client}
                account={account}
                isWaiting={purchase.later !== null}
                isCommitted={purchase.isAsked}
              />
              {isPage && <Reminders logins={logins} sale={sale} phase={phase} account={account} />}
            </>
          }
          facts={
            <>
              <SaleTerms sale={sale} view={view} clock={clock} />
              {phase !== 'ended' && !purchase.isPaidInShop && <PaymentMeans sale={sale} client={client} />}
            </>
          }
        >
          {!isLoginFirst && login}
        </Showcase>
        <Dock sale={sale} clock={clock} view={view} purchase={purchase}>
          {!isPage && choice}
        </Dock>
      </section>
    </>
  );
}

/** What this buyer must know or do now. Most buyers need none of it, so each part loads when it is needed. */
function Notes(props: Props & { place: Place | null }): JSX.Element {
  const { session, view, sale, logins, account, purchase, waitlistState, place } = props;
  const { client } = logins;
  const { id: saleId, acceptsCodes } = sale;
  const limit = sale.limits.unpaidReservations;
  const unpaid = useLater(!!limit && !!account, () => import('../unpaid/unpaid-banner.js'));
  const line = useLater(view.place !== null, () => import('./waiting-line-card.js'));
  const waitlistCard = useLater(
    !!waitlistState?.waiting || !!waitlistState?.wasRemoved || !!waitlistState?.refusal,
    () => import('./waitlist-card.js'),
  );
  const mayUseCode = !!acceptsCodes && (view.needsCode || (view.phase !== 'ended' && view.reservations.length === 0));
  const code = useLater(mayUseCode && !!account, () => import('./code-form.js'));
  const needsChoice = view.canReserve === 'at-turn' && !purchase.isAsked;
  return (
    <>
      {unpaid && limit && account && (
        <unpaid.UnpaidBanner
          key={account}
          client={client}
          saleId={saleId}
          limit={limit}
          view={view}
          onBarred={purchase.setBarred}
        />
      )}
      {/* The place already says what to expect. */}
      {place ? (
        line && <line.WaitingLineCard place={place} needsChoice={needsChoice} onRecall={session.recallPlace} />
      ) : (
        <SaleHint sale={sale} view={view} />
      )}
      {waitlistCard && waitlistState && <waitlistCard.WaitlistStatus waitlistState={waitlistState} sale={sale} />}
      {code && mayUseCode && account && (
        <code.CodeForm
          key={account}
          session={session}
          client={client}
          saleId={saleId}
          account={account}
          isRefused={view.needsCode}
          onAdmitted={purchase.again}
        />
      )}
    </>
  );
}

/**
 * The place in the waiting line, if it still matters to the buyer. It does not after the buyer has reserved at the turn, or has missed the
 * turn and nothing is left. A called buyer who waits for a size cannot buy now.
 */
const shownPlace = ({ place, phase, reservations }: SaleView, waitsForSize: boolean): Place | null => {
  if (!place || phase === 'ended' || (place.state === 'called' && (phase === 'paused' || waitsForSize))) return null;
  const hasReserved = reservations.some(({ state }) => state !== 'RELEASED');
  if (place.state === 'late') return phase === 'open' && !hasReserved ? place : null;
  return hasReserved && (place.state === 'called' || place.state === 'over') ? null : place;
};
