import { setRecipient, type Client, type OrderRecipient, type Recipient, type Schemas } from '@floodgate/client';
import { useStoredState } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { FieldRow } from './field-row.js';
import {
  fieldsOf,
  isOptional,
  missingFields,
  recipientOf,
  typedOf,
  type Field,
  type Typed,
} from './recipient-fields.js';
import { useRecipientTexts } from './recipient-texts.js';
import { remember } from './remembered.js';

/** Why the form is sent: it is complete from the beginning, the buyer left it, or pressed its button. */
export type Occasion = 'begin' | 'leave' | 'press';

interface Props {
  orderId: string;
  asked: Schemas['RecipientKind'];
  client: Client;
  hint: string;
  /** What the buyer wants to change. */
  given: Recipient | null;
  remembered: Recipient | null;
  /** @param saved null: it could not be changed any more */
  onSaved: (saved: OrderRecipient | null, occasion: Occasion) => void;
}

/**
 * The form is sent by its button, and also when the buyer leaves it with all that is needed, because many then press "Pay". What was not
 * sent is still there when the buyer comes back from paying.
 */
export function RecipientForm(props: Props): JSX.Element {
  const { orderId, asked, hint, given } = props;
  const t = useRecipientTexts();
  const form = useRef<HTMLFormElement>(null);
  const focus = (field: Field | undefined): void => {
    if (field) (form.current?.elements.namedItem(field) as HTMLElement | null)?.focus();
  };
  const { typed, faults, state, isKept, setKept, isChanged, change, save } = useRecipient(props, focus);
  // The buyer has typed it before, here or for another order.
  useEffect(() => (given ? focus('name') : void save('begin')), []);
  return (
    <form
      ref={form}
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        void save('press');
      }}
      onFocusOut={({ relatedTarget }) => {
        if (!form.current?.contains(relatedTarget as Node | null) && isChanged) void save('leave');
      }}
    >
      <h4>{asked === 'address' ? t.where : t.who}</h4>
      <small>{hint}</small>
      <div class="fields">
        {fieldsOf[asked].map(([field, autocomplete]) => (
          <FieldRow
            key={field}
            {...{ field, autocomplete }}
            id={`${field}-${orderId}`}
            text={typed[field] ?? ''}
            isOptional={isOptional(field, asked, typed)}
            fault={faults[field]}
            onText={(text) => change(field, text)}
          />
        ))}
      </div>
      <label class="remember">
        <input type="checkbox" checked={isKept} onChange={({ currentTarget }) => setKept(currentTarget.checked)} />
        {t.remember}
      </label>
      <button aria-disabled={state === 'saving'}>
        {state === 'saving' ? t.saving : state === 'saved' ? t.saved : t.save}
      </button>
      {state === 'failed' && (
        <p class="fault" role="alert">
          {t.later}
        </p>
      )}
    </form>
  );
}

/** What the buyer has typed, and how it is stored. @param focus moves the focus to the first faulty field */
function useRecipient(
  { orderId, asked, client, given, remembered, onSaved }: Props,
  focus: (field: Field | undefined) => void,
) {
  const t = useRecipientTexts();
  const [draft, setDraft] = useStoredState<Typed | null>(`floodgate recipient ${orderId}`, null);
  const typed = draft ?? typedOf(given ?? remembered ?? ({} as Recipient));
  const newest = useRef(draft);
  newest.current = draft;
  const [isKept, setKept] = useState(remembered !== null);
  const [faults, setFaults] = useState<Partial<Record<Field, string>>>({});
  const [state, setState] = useState<'typing' | 'saving' | 'saved' | 'failed'>('typing');

  const show = (faulty: readonly (string | undefined)[], text: string): void => {
    setState('typing');
    setFaults(Object.fromEntries(faulty.map((field) => [field, text])));
    focus(fieldsOf[asked].find(([field]) => faulty.includes(field))?.[0]);
  };
  const save = async (occasion: Occasion): Promise<void> => {
    const missing = missingFields(asked, typed);
    if (missing.length > 0 && occasion === 'press') show(missing, t.missing);
    if (missing.length > 0 || state === 'saving') return;
    setState('saving');
    const recipient = recipientOf(asked, typed);
    const answer = await setRecipient(client, orderId, recipient);
    // The buyer has continued to type. This text is sent next time.
    if (newest.current !== draft) return setState('typing');
    setState(answer.ok ? 'saved' : 'failed');
    if (answer.ok) {
      setDraft(null);
      if (isKept || remembered) await remember(client, isKept ? recipient : null);
      onSaved(answer.value, occasion);
    } else if (answer.code === 'INVALID_TRANSITION') onSaved(null, occasion);
    else if (answer.code === 'INVALID_REQUEST')
      show(
        answer.errors.map(({ path }) => path.split('/')[1]),
        t.wrong,
      );
  };
  const change = (field: Field, text: string): void => {
    setDraft({ ...typed, [field]: text });
    setFaults({ ...faults, [field]: undefined });
    setState('typing');
  };
  return { typed, faults, state, isKept, setKept, isChanged: draft !== null, change, save };
}
