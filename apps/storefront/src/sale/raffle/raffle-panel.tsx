import type { Sale, SaleSession, SaleView } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { Logins } from '../../login/logins.js';
import { addStyles } from '../../look/styles.js';
import { PaymentMeans } from '../../checkout/payment-means.js';
import { GetReady } from '../../recipient/get-ready.js';
import { Reminders } from '../../remind/reminders.js';
import { useWords } from '../../texts/words.js';
import { Dock } from '../dock.js';
import { OutdatedBanner } from '../outdated-banner.js';
import { isLoginCard, OwnReservations } from '../reservation/own-reservations.js';
import { Showcase } from '../product/showcase.js';
import { SaleLogin } from '../sale-login.js';
import type { EmitStep } from '../sale-steps.js';
import type { Purchase } from '../request/use-purchase.js';
import { useSecondScript } from '../../scripts/scripts.js';
import { Chances, EnterRow } from './enter-row.js';
import { RaffleEntryCard } from './raffle-entry-card.js';
import { hasNoBeacon } from './outcome.js';
import { RaffleHints, RaffleStatus, RaffleTerms } from './raffle-status.js';
import { useRaffleTexts } from './raffle-texts.js';
import css from './raffle.css?inline';
import { takesEntries, unitsOf, type Stage } from './stage.js';
import { useRaffleEntry, type Entering } from './use-raffle-entry.js';
import { useRaffle } from './use-raffle.js';

addStyles(css);

interface Props {
  session: SaleSession;
  view: SaleView;
  sale: Sale;
  logins: Logins;
  account: string | null | undefined;
  purchase: Purchase;
  emit: EmitStep;
  /** Called with the reservation that the entry wins while the page is open. */
  onServed: (reservationId: string) => void;
}

/** A whole raffle: its state, the buyer's entry and order, and the items. */
export function RafflePanel(props: Props): JSX.Element {
  const { view, sale, logins, account, purchase, emit } = props;
  const { client } = logins;
  const { phase } = view;
  const { loading } = useWords().t;
  const watched = useRaffle(client, sale, phase);
  const entering = useRaffleEntry({ saleId: sale.id, logins, account, emit }, watched);
  const { raffle, stage } = watched;
  const { entry } = entering;
  useWin(entering, props);
  if (raffle === undefined)
    return (
      <p class="empty" role="status">
        {loading}
      </p>
    );
  const card = (
    <RaffleEntryCard
      key={account}
      sale={sale}
      view={view}
      raffle={raffle}
      stage={stage}
      entering={entering}
      client={client}
    />
  );
  // After the closing, an entrant comes for the result.
  const isCardFirst = !!entry && !takesEntries(stage);
  return (
    <>
      <OutdatedBanner refusal={view.outdated ?? watched.outdated ?? entering.outdated} />
      <section class="sale raffle" data-stage={stage} data-state={purchase.state.name}>
        <OwnReservations sale={sale} logins={logins} view={view} purchase={purchase} />
        {isCardFirst && card}
        <RaffleShowcase {...props} raffle={raffle} stage={stage} entering={entering} card={!isCardFirst && card} />
        <Dock clock={client.clock} purchase={purchase} />
      </section>
    </>
  );
}

interface ShowcaseProps extends Props {
  raffle: Exclude<ReturnType<typeof useRaffle>['raffle'], undefined>;
  stage: Stage;
  entering: Entering;
  /** The card of the buyer's entry, unless it stands above the items. */
  card: JSX.Element | false;
}

/** The items of a raffle, with their chances and the button to enter. */
function RaffleShowcase(props: ShowcaseProps): JSX.Element {
  const { view, sale, logins, account, purchase, raffle, stage, entering, card } = props;
  const { client } = logins;
  const { phase } = view;
  const { entry } = entering;
  const isWaiting = entry?.state === 'ENTERED' || entry?.state === 'WAITING';
  // A unit that is won may still come back, so only items without any unit are marked.
  const offered = useMemo(
    () => ({
      ...sale,
      items: sale.items.map((item) => ({ ...item, soldOut: !!item.pulled || unitsOf(raffle, item) === 0 })),
    }),
    [sale, raffle],
  );
  const login = !isLoginCard(purchase.state) && <RaffleLogin {...props} />;
  const isLoginFirst = !takesEntries(stage) || sale.acceptsCodes === true;
  return (
    <Showcase
      view={view}
      sale={offered}
      purchase={purchase}
      pictureBase={client.url}
      rows={{
        entered: entry ? [{ itemId: entry.itemId, quantity: 1 }] : [],
        stock: (items) => <Chances items={items} sale={sale} raffle={raffle} stage={stage} entry={entry} />,
        buy: (offer) => takesEntries(stage) && <EnterRow {...offer} sale={sale} stage={stage} entering={entering} />,
      }}
      band={<RaffleStatus sale={sale} stage={stage} clock={client.clock} />}
      notes={
        <>
          <RaffleHints sale={sale} stage={stage} phase={phase} hasEntry={!!entry} hasNoBeacon={hasNoBeacon(raffle)} />
          {isLoginFirst && login}
          {card}
          <Invitation {...props} />
        </>
      }
      reminders={<Reminders logins={logins} sale={sale} phase={phase} account={account} />}
      offers={<GetReady sale={sale} client={client} account={account} isWaiting={isWaiting} isCommitted />}
      facts={
        <>
          <RaffleTerms sale={sale} stage={stage} />
          {takesEntries(stage) && !purchase.isPaidInShop && <PaymentMeans sale={sale} client={client} />}
        </>
      }
    >
      {!isLoginFirst && login}
    </Showcase>
  );
}

function RaffleLogin(props: Props & { stage: Stage; entering: Entering }): JSX.Element {
  const { view, sale, logins, account, purchase, stage, entering } = props;
  const t = useRaffleTexts();
  return (
    <SaleLogin
      logins={logins}
      sale={sale}
      account={account}
      phase={view.phase}
      reason={takesEntries(stage) ? t.logIn : t.logInToSee}
      purchase={purchase}
      entering={entering}
    />
  );
}

/** Loads the order of an entry that has won. */
function useWin({ entry }: Entering, { session, view, onServed }: Props): void {
  const hasWaited = useRef(false);
  const won = entry?.reservationId;
  useEffect(() => {
    if (won && hasWaited.current) onServed(won);
    else if (won && view.reservations.length === 0) void session.refresh();
    hasWaited.current = won === null;
  }, [won]);
}

/** The field for an invitation code, for a buyer who may need one to enter. */
function Invitation(props: Props & { stage: Stage; entering: Entering }): JSX.Element | null {
  const { session, sale, logins, account, stage, entering } = props;
  const { entry, press, enter } = entering;
  const isRefused = press?.refusal?.code === 'NOT_ELIGIBLE';
  const isOffered = takesEntries(stage) && sale.acceptsCodes === true && (isRefused || entry === null);
  const second = useSecondScript();
  if (!second || !isOffered || !account) return null;
  return (
    <second.CodeForm
      key={account}
      session={session}
      account={account}
      isRefused={isRefused}
      client={logins.client}
      saleId={sale.id}
      onAdmitted={() => void (press?.itemId && enter(press.itemId, press.accepted))}
    />
  );
}
