import type { Refusal } from '@floodgate/client';
import type { FormHTMLAttributes, JSX } from 'preact';
import { ErrorMessage } from './error-message.js';

/** What somebody has entered in a form, by the names of its fields. */
export interface Entered {
  /** Empty if the form has no such field, or if it is a checkbox that is off. */
  text: (name: string) => string;
  /** Those of the values that are checked or selected. */
  chosen: <Value extends string>(name: string, among: readonly Value[]) => Value[];
  reset: () => void;
}

/** A form that the page handles itself. */
export function Form({ onSend, ...props }: FormHTMLAttributes & { onSend: (form: Entered) => unknown }): JSX.Element {
  const send = (form: HTMLFormElement): unknown => {
    const values = new FormData(form);
    return onSend({
      text: (name) => values.getAll(name).find((value) => typeof value === 'string') ?? '',
      chosen: (name, among) => among.filter((value) => values.getAll(name).includes(value)),
      reset: () => form.reset(),
    });
  };
  return (
    <form
      {...props}
      onSubmit={(event) => {
        event.preventDefault();
        send(event.currentTarget);
      }}
    />
  );
}

interface SubmitProps {
  /** The text of the main button. */
  action: string;
  /** Not needed in a form. */
  onClick?: () => unknown;
  isDangerous?: boolean | undefined;
  isBusy?: boolean;
  error?: Refusal | null;
  /** A second button, such as "Cancel". */
  other?: readonly [text: string, onClick: () => void];
}

/** The end of a form or a dialog: why the last attempt failed, and the buttons. */
export function Submit({ action, onClick, isDangerous, isBusy, error = null, other }: SubmitProps): JSX.Element {
  return (
    <>
      <ErrorMessage error={error} />
      <div class="row end">
        {other && (
          <button type="button" onClick={other[1]}>
            {other[0]}
          </button>
        )}
        <button type="submit" class={isDangerous ? 'danger filled' : 'primary'} aria-busy={isBusy} onClick={onClick}>
          {action}
        </button>
      </div>
    </>
  );
}
