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
  /** The answer needs something more. */
  isOpen?: boolean;
  onAnswer: (value: Value) => void;
  /** A field for an answer that is not among the choices. */
  children?: ComponentChildren;
}

/** Something that a file does not say. No answer is chosen in advance. */
export function Question<Value>(props: Props<Value>): JSX.Element {
  const { about, title, hint, choices, answer, isOpen, onAnswer, children } = props;
  const name = useId();
  return (
    <fieldset class={`question ${answer === undefined || isOpen ? 'is-open' : ''}`} data-about={about}>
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
            <ChoiceText text={text} detail={detail} />
          </label>
        ))}
        {children}
      </div>
    </fieldset>
  );
}

interface PickProps<Value> extends Pick<Props<Value>, 'about' | 'title' | 'hint' | 'choices'> {
  /** The text of the box that ticks all others. */
  all: string;
  /** Empty: the question is open. */
  picked: readonly Value[];
  onPick: (values: Value[]) => void;
}

/** A question with several answers at once. */
export function PickQuestion<Value>(props: PickProps<Value>): JSX.Element {
  const { about, title, hint, all, choices, picked, onPick } = props;
  const values = choices.map(({ value }) => value);
  const hasAll = values.every((value) => picked.includes(value));
  const toggle = (value: Value): void => onPick(values.filter((one) => picked.includes(one) !== (one === value)));
  return (
    <fieldset class={`question ${picked.length === 0 ? 'is-open' : ''}`} data-about={about}>
      <legend>{title}</legend>
      {hint && <p>{hint}</p>}
      <div class="answers">
        {choices.length > 1 && (
          <label>
            <input type="checkbox" value="all" checked={hasAll} onChange={() => onPick(hasAll ? [] : values)} />
            <ChoiceText text={all} />
          </label>
        )}
        {choices.map(({ value, text, detail }) => (
          <label key={String(value)}>
            <input
              type="checkbox"
              value={String(value)}
              checked={picked.includes(value)}
              onChange={() => toggle(value)}
            />
            <ChoiceText text={text} detail={detail} />
          </label>
        ))}
      </div>
    </fieldset>
  );
}

function ChoiceText({ text, detail }: { text: string; detail?: string | undefined }): JSX.Element {
  return (
    <span>
      <b>{text}</b>
      {detail && <small>{detail}</small>}
    </span>
  );
}

const rowsNamedMax = 20;

/** `3, 4, 9`. Several items can come from one row of the file, which is named once. */
export function rowList(rows: readonly (number | string)[]): string {
  const names = [...new Set(rows)];
  return names.slice(0, rowsNamedMax).join(', ') + (names.length > rowsNamedMax ? ' …' : '');
}
