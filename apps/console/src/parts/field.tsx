import {
  cloneElement,
  type ComponentChildren,
  type HTMLAttributes,
  type InputHTMLAttributes,
  type JSX,
  type VNode,
} from 'preact';
import { useId } from 'preact/hooks';

interface Props {
  label: ComponentChildren;
  hint?: ComponentChildren;
  /** What is wrong with the value. */
  error?: string | null | undefined;
  /** One native field: `input`, `select` or `textarea`. */
  children: VNode<HTMLAttributes>;
}

/** A field with its label. Screen readers read hint and fault with it. */
export function Field({ label, hint, error, children }: Props): JSX.Element {
  const id = useId();
  const described = [hint && `${id}-hint`, error && `${id}-fault`].filter(Boolean).join(' ');
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {cloneElement(children, {
        id,
        'aria-describedby': described || undefined,
        'aria-invalid': error ? true : undefined,
      })}
      {hint && <small id={`${id}-hint`}>{hint}</small>}
      {error && (
        <small id={`${id}-fault`} class="fault" role="alert">
          {error}
        </small>
      )}
    </div>
  );
}

type Labels = Omit<Props, 'children'>;
/** `onText` replaces `onInput`. */
type InputProps = Labels & InputHTMLAttributes & { onText?: (text: string) => void; onInput?: never };

/** An `input` with its label. */
export function Input({ label, hint, error, onText, ...attributes }: InputProps): JSX.Element {
  return (
    <Field label={label} hint={hint} error={error}>
      <input {...attributes} onInput={({ currentTarget }) => onText?.(currentTarget.value)} />
    </Field>
  );
}

type Option<Value = string | number> = readonly [value: Value, text: string | number];

interface SelectProps<Value> extends Labels {
  options: readonly Option<Value>[];
  name?: string;
  /** Absent: the first option. */
  value?: Value | undefined;
  onChoose?: (value: Value) => void;
}

/** A `select` with its label. */
export function Select<Value extends string | number>(props: SelectProps<Value>): JSX.Element {
  const { options, name, value, onChoose, ...labels } = props;
  return (
    <Field {...labels}>
      <select name={name} onChange={({ currentTarget }) => onChoose?.(options[currentTarget.selectedIndex]![0])}>
        <Options of={options} chosen={value} />
      </select>
    </Field>
  );
}

/** The choices of a `select`. */
export function Options({ of, chosen }: { of: readonly Option[]; chosen?: Option[0] | undefined }): JSX.Element[] {
  return of.map(([value, text]) => (
    <option key={value} value={value} selected={chosen === undefined ? undefined : value === chosen}>
      {text}
    </option>
  ));
}
