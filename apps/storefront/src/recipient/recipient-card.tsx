import { getRecipient, type Client, type OrderRecipient, type Schemas } from '@floodgate/client';
import { dependsOnCountry, servedCountries } from '@floodgate/contracts/shipping';
import type { JSX } from 'preact';
import { useContext, useEffect, useRef, useState } from 'preact/hooks';
import { BehindLogin } from '../login/behind-login.js';
import { noteSavedHere, OrderLinkContext, savedElsewhereAt } from '../login/order-link.js';
import { useOrderLinkTexts } from '../login/order-link-texts.js';
import { useWords } from '../texts/words.js';
import { useHeldPress } from './before-paying.js';
import { CancelPaid } from './cancel-paid.js';
import { GivenRecipient } from './given-recipient.js';
import { keptRecipient, type KeptRecipient } from './kept-recipient.js';
import { RecipientForm } from './recipient-form.js';
import { announceSaved, useStoredRecipient } from './stored-recipient.js';
import { useRecipientTexts } from './recipient-texts.js';
import type { Occasion } from './use-recipient.js';

interface Props {
  orderId: string;
  asked: Schemas['RecipientKind'];
  /** Undefined while it is not known. */
  sale: Pick<Schemas['SaleDescription'], 'id' | 'closesAt' | 'shop' | 'shipping' | 'items'> | undefined;
  items: readonly { itemId: string }[];
  isPaid: boolean;
  client: Client;
  /** The buyer has just reserved on this page, so the order has no recipient yet. */
  isJustMade?: boolean;
  /** The buyer is just back from the payment provider, so the order has what this device has sent. */
  isBackFromPaying?: boolean;
  /** As in the order. */
  needsShopLogin?: boolean | undefined;
  /** Called with what the platform has stored, after each load and each change. */
  onStored?: (stored: OrderRecipient) => void;
  /** Called when the buyer has cancelled the paid order. */
  onCancelled?: () => void;
}

/** Asks who gets an order, and where. Then shows it, until the buyer wants to change it. */
export function RecipientCard(props: Props): JSX.Element | null {
  const { orderId, asked, sale, items, isPaid, client, onStored, onCancelled } = props;
  const t = useRecipientTexts();
  const link = useContext(OrderLinkContext);
  const countries = sale?.shop?.countries ?? [];
  const ordered = sale?.items.filter(({ id }) => items.some(({ itemId }) => itemId === id));
  const served = servedCountries(sale?.shipping, ordered ?? []);
  const root = useRef<HTMLElement>(null);
  const [stored, setStored] = useStoredRecipient(orderId);
  /** What the form begins with. Null while nothing is known. */
  const [last, setLast] = useState<{ account: string | null; kept: KeptRecipient | null } | null>(null);
  useHeldPress(orderId, last === null, savedElsewhereAt(stored) !== undefined);
  const [isChanging, setChanging] = useState(false);
  /** @param mayKnow whether what the page knows may replace the request */
  const load = async (mayKnow = false): Promise<void> => {
    const account = await client.account();
    const known = mayKnow ? knownRecipient(props, keptRecipient(account, sale?.id)) : null;
    const response = known ? { ok: true as const, value: known } : await getRecipient(client, orderId);
    // Without a response, the buyer can type already. The form says if it cannot be saved.
    setStored(response.ok ? response.value : null);
    setLast({ account, kept: keptRecipient(account, sale?.id) });
  };
  useEffect(() => void load(true), [client, orderId]);
  useEffect(() => void (stored && onStored?.(stored)), [stored]);
  // A buyer who has paid in another tab has probably given the recipient there.
  useEffect(() => {
    if (!isPaid || stored?.recipient !== null) return;
    void getRecipient(client, orderId).then((found) => found.ok && hasRecipient(found.value) && setStored(found.value));
  }, [isPaid]);

  const isGiven = hasRecipient(stored) && !isChanging;
  if (last && !hasRecipient(stored) && stored?.mayChange === false) return null;
  const onSaved = (saved: OrderRecipient | null, occasion: Occasion): void => {
    // A buyer who has only left the form may come back to it.
    setChanging(saved !== null && occasion === 'leave');
    if (saved && link) noteSavedHere(orderId);
    if (saved) announceSaved(saved);
    else void load();
    if (occasion === 'press') root.current?.focus();
  };
  return (
    <section
      ref={root}
      class={`recipient ${isGiven ? 'given' : ''}`}
      tabIndex={-1}
      aria-label={asked === 'address' ? t.where : t.who}
    >
      {last && !isGiven && (
        <RecipientForm
          orderId={orderId}
          sale={sale}
          asked={asked}
          countries={countries}
          served={served}
          isPaid={isPaid}
          client={client}
          {...last}
          isNeededToPay={asked === 'address' && dependsOnCountry(sale?.shipping, ordered ?? [])}
          given={stored?.recipient ?? null}
          hasFocus={isChanging}
          onSaved={onSaved}
        />
      )}
      {isPaid && !link && asked === 'address' && stored?.recipient === null && (
        <CancelPaid orderId={orderId} client={client} onCancelled={onCancelled} />
      )}
      {isGiven && <StoredRecipient {...props} stored={stored!} onChange={() => setChanging(true)} />}
    </section>
  );
}

const hasRecipient = (stored: OrderRecipient | null): boolean => Boolean(stored?.recipient ?? stored?.isHidden);

function StoredRecipient(props: Props & { stored: OrderRecipient; onChange: () => void }): JSX.Element {
  const { recipient, mayChange } = props.stored;
  const { change, where, who } = useRecipientTexts();
  const { hidden, savedThroughLink } = useOrderLinkTexts();
  const { time } = useWords();
  const savedAt = savedElsewhereAt(props.stored);
  return (
    <>
      {recipient ? (
        <GivenRecipient recipient={recipient} />
      ) : (
        <>
          <p class="heading">{props.asked === 'address' ? where : who}</p>
          {!savedAt && <p class="address">{hidden}</p>}
        </>
      )}
      {savedAt && (
        <p class="saved-elsewhere" role="alert">
          {savedThroughLink(time(savedAt))}
        </p>
      )}
      <BehindLogin label="logInToChange" needsShopLogin={props.needsShopLogin}>
        {mayChange && (
          <button class="link" onClick={props.onChange}>
            {change}
          </button>
        )}
      </BehindLogin>
    </>
  );
}

/** What the platform has stored for the order, if the page knows it without a request. */
function knownRecipient(props: Props, kept: KeptRecipient | null): OrderRecipient | null {
  const { orderId, asked, isJustMade, isBackFromPaying } = props;
  if (isJustMade) return { orderId, asked, mayChange: true, recipient: null };
  return isBackFromPaying && kept?.sent?.orderId === orderId ? kept.sent : null;
}
