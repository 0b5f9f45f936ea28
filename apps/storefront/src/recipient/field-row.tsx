import type { JSX, TargetedEvent } from 'preact';
import { useMemo } from 'preact/hooks';
import { useWords } from '../texts/words.js';
import { countries, type Field } from './recipient-fields.js';
import { useRecipientTexts } from './recipient-texts.js';

interface Props {
  field: Field;
  id: string;
  /** The name by which browsers fill in the field. */
  autocomplete: string;
  text: string;
  isOptional: boolean;
  fault: string | undefined;
  onText: (text: string) => void;
}

const keyboards: Partial<Record<Field, 'email' | 'tel'>> = { mail: 'email', phone: 'tel' };

/** A field with its label and its fault. */
export function FieldRow({ field, id, autocomplete, text, isOptional, fault, onText }: Props): JSX.Element {
  const t = useRecipientTexts();
  const common = {
    id,
    name: field,
    autocomplete,
    value: text,
    required: !isOptional,
    'aria-invalid': fault !== undefined,
    'aria-describedby': fault && `${id}-fault`,
    onInput: ({ currentTarget }: TargetedEvent<HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement>) =>
      onText(currentTarget.value),
  };
  return (
    <div class={`field ${field}`}>
      <label for={id}>
        {t.labels[field]} {isOptional && <small>({t.optional})</small>}
      </label>
      {field === 'country' ? (
        <select {...common}>
          <option value="">{t.choose}</option>
          <Countries />
        </select>
      ) : field === 'lines' ? (
        <textarea {...common} rows={2} dir="auto" />
      ) : (
        <input {...common} inputMode={keyboards[field]} dir="auto" spellcheck={false} />
      )}
      {fault && (
        <small id={`${id}-fault`} class="fault">
          {fault}
        </small>
      )}
    </div>
  );
}

/** The countries, in the language of the page and in its alphabetical order. */
function Countries(): JSX.Element {
  const { language } = useWords();
  const named = useMemo(() => {
    const names = new Intl.DisplayNames(language, { type: 'region' });
    const { compare } = new Intl.Collator(language);
    return countries
      .map((code) => ({ code, name: names.of(code) ?? code }))
      .sort((one, other) => compare(one.name, other.name));
  }, [language]);
  return (
    <>
      {named.map(({ code, name }) => (
        <option key={code} value={code}>
          {name}
        </option>
      ))}
    </>
  );
}
