import { setRecipient, type Client, type OrderRecipient, type Recipient, type Schemas } from '@floodgate/client';
import {
  correctedCountry,
  isCountry,
  faultsOf,
  recipientOf,
  rowsOf,
  typedOf,
  type Faults,
  type Field,
  type Typed,
} from '@floodgate/contracts/address';
import { useStoredState } from '@floodgate/pages';
import { useRef, useState } from 'preact/hooks';
import { useWords } from '../texts/words.js';
import { firstCountry } from './choices.js';
import { remember } from './remembered.js';
import { useRegions } from './use-regions.js';

/** Why the form is sent: it is complete from the beginning, the buyer left it, or pressed a button. */
export type Occasion = 'begin' | 'leave' | 'press';

export interface RecipientOptions {
  orderId: string;
  asked: Schemas['RecipientKind'];
  /** The countries of the shop. */
  countries: readonly string[];
  /** The countries to which the order can go. Null: all. */
  served: readonly string[] | null;
  client: Client;
  /** What the buyer wants to change. */
  given: Recipient | null;
  remembered: Recipient | null;
  /** @param saved null: it could not be changed any more */
  onSaved: (saved: OrderRecipient | null, occasion: Occasion) => void;
}

/** What the buyer has typed, and how it is stored. @param focus moves the focus to the first faulty field */
export function useRecipient(options: RecipientOptions, focus: (field: Field | undefined) => void) {
  const { orderId, asked, client, given, remembered, onSaved } = options;
  const [draft, setDraft] = useStoredState<Typed | null>(`floodgate recipient ${orderId}`, null);
  const typed = withCountry(draft ?? typedOf(given ?? remembered ?? {}), options);
  const rows = rowsOf(asked, typed, useWords().language);
  const regions = useRegions(asked === 'address' ? typed.country : undefined);
  const newest = useRef(draft);
  newest.current = draft;
  const sending = useRef<Promise<boolean> | null>(null);
  const [isKept, setKept] = useState(remembered !== null);
  const [faults, setFaults] = useState<Faults>({});
  const [state, setState] = useState<'typing' | 'saving' | 'saved' | 'failed'>('typing');

  const show = (found: Faults): false => {
    setState('typing');
    setFaults(found);
    focus(rows.find(({ field }) => found[field])?.field);
    return false;
  };
  const send = async (occasion: Occasion): Promise<boolean> => {
    setState('saving');
    const recipient = recipientOf(rows, typed, regions ?? []);
    const answer = await setRecipient(client, orderId, recipient);
    // If the buyer has continued to type, that text is sent next time.
    const isNewest = newest.current === draft;
    setState(isNewest ? (answer.ok ? 'saved' : 'failed') : 'typing');
    if (!isNewest) return false;
    if (answer.ok) {
      setDraft(null);
      if (isKept || remembered) await remember(client, isKept ? recipient : null);
      onSaved(answer.value, occasion);
    } else if (answer.code === 'INVALID_TRANSITION') onSaved(null, occasion);
    else if (answer.code === 'INVALID_REQUEST')
      return show(Object.fromEntries(answer.errors.map(({ path }) => [path.split('/')[1], 'refused'])));
    return true;
  };
  /** Returns false if the buyer has to correct something. */
  const save = async (occasion: Occasion): Promise<boolean> => {
    const found = faultsOf(rows, typed);
    if (Object.keys(found).length === 0)
      return (sending.current ??= send(occasion).finally(() => (sending.current = null)));
    if (occasion === 'press') return show(found);
    // A buyer who has only left the form is not told of the fields that are still empty.
    setFaults({ ...faults, ...Object.fromEntries(Object.entries(found).filter(([, fault]) => fault === 'invalid')) });
    return false;
  };
  const change = (field: Field, text: string): void => {
    const isMove = field === 'country' && typed.country && typed.country !== text;
    setDraft({ ...typed, ...(isMove && { region: '' }), [field]: text });
    setFaults(field === 'country' ? {} : { ...faults, [field]: undefined });
    setState('typing');
  };
  return { typed, rows, regions, faults, state, isKept, setKept, isChanged: draft !== null, change, save };
}

/** If an earlier address has a code that is no country, or a country that is not served, the buyer chooses again. */
function withCountry(typed: Typed, { countries, served }: RecipientOptions): Typed {
  const isServed = (code: string): boolean => isCountry(code) && (served?.includes(code) ?? true);
  const likely = served?.length === 1 ? served : countries.filter(isServed);
  const country = correctedCountry(typed.country ?? firstCountry(likely) ?? '');
  return { ...typed, country: isServed(country) ? country : '' };
}
