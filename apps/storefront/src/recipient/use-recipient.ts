import { setRecipient, type Client, type OrderRecipient, type Recipient, type Schemas } from '@floodgate/client';
import {
  correctedCountry,
  isCountry,
  errorsOf,
  parseTypedMailAddress,
  recipientOf,
  rowsOf,
  typedOf,
  type AddressErrors,
  type Field,
  type Region,
  type Typed,
} from '@floodgate/contracts/address';
import { useStoredState } from '@floodgate/pages';
import { useRef, useState } from 'preact/hooks';
import { useWords } from '../texts/words.js';
import { keepDraft, keepRecipient, type KeptFor, type KeptRecipient } from './kept-recipient.js';
import { likelyCountry } from './likely-country.js';
import { useRegions } from './use-regions.js';

/** Why the form is sent: it is complete from the beginning, the buyer left it, or pressed a button. */
export type Occasion = 'begin' | 'leave' | 'press';

/** What a sale asks for. */
export interface RecipientTerms {
  asked: Schemas['RecipientKind'];
  /** The countries of the shop. */
  countries: readonly string[];
  /** The countries to which the order can go. Null: all. */
  served: readonly string[] | null;
}

export interface RecipientOptions extends RecipientTerms {
  /** Null: there is no order yet, so only this device keeps the recipient. */
  orderId: string | null;
  sale: KeptFor | undefined;
  client: Client;
  account: string | null;
  /** What the order has, and the buyer wants to change. */
  given: Recipient | null;
  kept: KeptRecipient | null;
  /** @param saved null: there is no order, or it could not be changed any more */
  onSaved: (saved: OrderRecipient | null, occasion: Occasion) => void;
}

/** What the buyer has typed, and how it is stored. @param focus moves the focus to the first faulty field */
export function useRecipient(options: RecipientOptions, focus: (field: Field | undefined) => void) {
  const { orderId, sale, asked, client, account, given, kept, onSaved } = options;
  const { draft, setDraft, isKept, setKept } = useDraft(options);
  const ownMail = parseTypedMailAddress(account ?? '') ?? undefined;
  const first = given ? typedOf(given) : { ...(ownMail && { mail: ownMail }), ...kept?.typed };
  const typed = withCountry(draft ?? first, options);
  const rows = rowsOf(asked, typed, useWords().language);
  const regions = useRegions(asked === 'address' ? typed.country : undefined);
  const newest = useRef(draft);
  newest.current = draft;
  const sending = useRef<Promise<boolean> | null>(null);
  const [errors, setErrors] = useState<AddressErrors>({});
  const [state, setState] = useState<'typing' | 'saving' | 'saved' | 'failed'>('typing');

  const show = (found: AddressErrors): false => {
    setState('typing');
    setErrors(found);
    focus(rows.find(({ field }) => found[field])?.field);
    return false;
  };
  const send = async (occasion: Occasion): Promise<boolean> => {
    setState('saving');
    const recipient = recipientOf(rows, typed, regions ?? []);
    // The next order of this sale needs it too, for example after a declined card.
    keepRecipient(account, sale, recipient, isKept);
    const response = orderId === null ? null : await setRecipient(client, orderId, recipient);
    // After a logout during the request, the device must not keep the recipient again.
    if (response?.ok && (await client.account()) === account)
      keepRecipient(account, sale, recipient, isKept, response.value);
    // If the buyer has continued to type, that text is sent next time.
    const isNewest = newest.current === draft;
    setState(isNewest ? (response?.ok === false ? 'failed' : 'saved') : 'typing');
    if (!isNewest) return false;
    if (!response || response.ok) {
      setDraft(null);
      onSaved(response?.value ?? null, occasion);
    } else if (response.code === 'INVALID_TRANSITION' || response.code === 'FORBIDDEN') onSaved(null, occasion);
    else if (response.code === 'INVALID_REQUEST')
      return show(Object.fromEntries(response.errors.map(({ path }) => [path.split('/')[1], 'refused'])));
    // Someone else has saved a recipient through the order's link. The buyer has to hear that before paying.
    return response?.ok !== false || response.code !== 'FORBIDDEN';
  };
  /** Returns false if the buyer has to correct something. */
  const save = async (occasion: Occasion): Promise<boolean> => {
    const found = errorsOf(rows, typed);
    if (Object.keys(found).length === 0)
      return (sending.current ??= send(occasion).finally(() => (sending.current = null)));
    if (occasion === 'press') return show(found);
    // A buyer who has only left the form is not told of the fields that are still empty.
    setErrors({ ...errors, ...Object.fromEntries(Object.entries(found).filter(([, error]) => error === 'invalid')) });
    return false;
  };
  const change = (field: Field, text: string): void => {
    const isMove = field === 'country' && typed.country && typed.country !== text;
    setDraft({ ...typed, ...(isMove && { region: '' }), [field]: text });
    setErrors(field === 'country' ? {} : { ...errors, [field]: undefined });
    setState('typing');
  };
  const remember = (isOn: boolean): void => {
    setKept(isOn);
    setDraft(typed, isOn);
    setState('typing');
  };
  // A buyer who has logged in by mail has typed that address already.
  const hasMail = ownMail !== undefined && first.mail === ownMail && typed.mail === ownMail && !errors.mail;
  const shownRows = rows.filter(({ field }) => field !== 'mail' || !hasMail);
  return { typed, rows: shownRows, regions, errors, state, isKept, remember, isChanged: draft !== null, change, save };
}

/** Stores what the buyer has typed, so that a reload loses nothing. At a waiting buyer's turn, the order's form continues with it. */
function useDraft({ orderId, sale, account, kept }: RecipientOptions) {
  const [ofOrder, setOfOrder] = useStoredState<Typed | null>(`floodgate recipient ${orderId}`, null);
  const [early, setEarly] = useState<Typed | null>(null);
  const [isKept, setKept] = useState(kept?.isRemembered ?? false);
  const setDraft = (typed: Typed | null, isRemembered = isKept): void => {
    if (orderId !== null) return setOfOrder(typed);
    setEarly(typed);
    if (typed && sale) keepDraft(account, sale, typed, isRemembered);
  };
  return { draft: orderId === null ? early : ofOrder, setDraft, isKept, setKept };
}

/** What this device keeps, if the sale can take it as it is. */
export function completeRecipient(
  kept: KeptRecipient | null,
  terms: RecipientTerms,
  regions: readonly Region[],
  language: string,
): Recipient | null {
  if (!kept || kept.isDraft) return null;
  const typed = withCountry(kept.typed, terms);
  const rows = rowsOf(terms.asked, typed, language);
  return Object.keys(errorsOf(rows, typed)).length === 0 ? recipientOf(rows, typed, regions) : null;
}

/** If an earlier address has a code that is no country, or a country that is not served, the buyer chooses again. */
function withCountry(typed: Typed, { served }: RecipientTerms): Typed {
  const isServed = (code: string): boolean => isCountry(code) && (served?.includes(code) ?? true);
  const country = correctedCountry(typed.country ?? likelyCountry(served));
  return { ...typed, country: isServed(country) ? country : '' };
}
