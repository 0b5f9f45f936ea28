import type { JSX } from 'preact';
import type { AreaPlace } from '../frame/place.js';
import { Input } from '../parts/field.js';
import { Form } from '../parts/form.js';
import { useSectionTexts } from './sections-texts.js';

/** A field whose value is in the address. */
export interface FilterRow {
  name: string;
  label: string;
  type?: 'text' | 'date';
  /** Suggestions. Other values are possible. */
  choices?: readonly string[];
  required?: boolean;
}

/** Fields that select what a page shows. The address changes when somebody presses Enter or the button. */
export function Filters({ rows, place }: { rows: readonly FilterRow[]; place: AreaPlace }): JSX.Element {
  const t = useSectionTexts();
  return (
    <Form
      // The fields have the values of the address, also after Back.
      key={rows.map(({ name }) => place.query[name]).join()}
      class="filters"
      onSend={({ text }) => place.go(Object.fromEntries(rows.map(({ name }) => [name, text(name).trim()])))}
    >
      {rows.map(({ name, label, type = 'text', choices, required }) => (
        <Input
          key={name}
          label={label}
          name={name}
          type={type}
          value={place.query[name] ?? ''}
          required={required}
          autoComplete="off"
          spellcheck={false}
          autoCorrect="off"
          list={choices && `${name}-choices`}
        />
      ))}
      {rows.map(
        ({ name, choices }) =>
          choices && (
            <datalist key={name} id={`${name}-choices`}>
              {choices.map((choice) => (
                <option key={choice} value={choice} />
              ))}
            </datalist>
          ),
      )}
      <button>{t.show}</button>
    </Form>
  );
}
