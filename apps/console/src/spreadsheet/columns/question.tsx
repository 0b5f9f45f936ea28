import './columns.css';
import type { ComponentChildren, JSX } from 'preact';
import { useId } from 'preact/hooks';

export interface Choice<Value> {
  value: Value;
  text: string;
  /** Examples from the file. */
  detail?: string;
}

interface Props<Value> {
  /** What is asked about, for tests and styles. */
  about: string;
  title: string;
  hint?: string | undefined;
  choices: readonly Choice<Value>[];
  /** Undefined: the question is open. */
  answer: Value | undefined;
  onAnswer: (value: Value) => void;
  /** A field for an answer that is not among the choices. */
  children?: ComponentChildren;
}

/** Something that a file does not say. No answer is chosen in advance. */
export function Question<Value>(props: Props<Value>): JSX.Element {
  const { about, title, hint, choices, answer, onAnswer, children } = props;
  const name = useId();
  return (
    <fieldset class={`question ${answer === undefined ? 'is-open' : ''}`} data-about={about}>
      <legend>{title}</legend>
      {hint && <p>{hint}</p>}
      <div class="answers">
        {choices.map(({ value, text, detail }) => (
          <label key={String(value)}>
            <input
              type="radio"
              name={name}
              value={String(value)}
              checked={value === answer}
              onChange={() => onAnswer(value)}
            />
            <span>
              <b>{text}</b>
              {detail && <small>{detail}</small>}
            </span>
          </label>
        ))}
        {children}
      </div>
    </fieldset>
  );
}

const rowsNamedMax = 20;

/** `3, 4, 9` */
export const rowList = (rows: readonly number[]): string =>
  rows.slice(0, rowsNamedMax).join(', ') + (rows.length > rowsNamedMax ? ' …' : '');
