import type { Refusal, Result } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useAction, type Action } from './action.js';
import { Submit } from './form.js';
import { say } from './toast.js';
import { usePartsTexts } from './parts-texts.js';

interface DialogProps {
  title: ComponentChildren;
  onClose: () => void;
  /** A class of its own, for another size. */
  style?: string;
  children: ComponentChildren;
}

/** A dialog that is open as long as it is rendered. Escape, a click beside it and the browser's Back on a phone close it. */
export function Dialog({ title, onClose, style = '', children }: DialogProps): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  // At once, so that the next letter goes into the first field.
  useLayoutEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog
      ref={dialog}
      class={`dialog ${style}`}
      aria-labelledby="dialog-title"
      onClose={onClose}
      onMouseDown={({ target, currentTarget }) => target === currentTarget && currentTarget.close()}
    >
      <div>
        <h2 id="dialog-title">{title}</h2>
        {children}
      </div>
    </dialog>
  );
}

interface ConfirmProps {
  /** The question: `Pause Autumn sale?` */
  title: ComponentChildren;
  /** The text of both buttons: `Pause`. */
  action: string;
  isDangerous?: boolean;
  /** Whether the button is the main one of its page. */
  isPrimary?: boolean;
  /** The dialog closes after a success. It shows a refusal, and stays. */
  onConfirm: (run: Action['run']) => Promise<Result<unknown>>;
  /** The toast after a success. */
  done?: string;
  /** The consequence, in present numbers. It is rendered when the dialog opens. Its inputs must be valid. */
  children: ComponentChildren;
}

/** A button that first asks in a dialog. */
export function Confirm({ title, action, isDangerous, isPrimary, ...dialog }: ConfirmProps): JSX.Element {
  const t = usePartsTexts();
  const { run } = useAction();
  const [isOpen, setOpen] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<Refusal | null>(null);
  const consequence = useRef<HTMLDivElement>(null);
  const style = isDangerous ? 'danger' : isPrimary ? 'primary' : '';
  const close = (): void => {
    setOpen(false);
    setError(null);
  };
  const confirm = async (): Promise<void> => {
    const fields = consequence.current?.querySelectorAll('input') ?? [];
    if (isBusy || ![...fields].every((field) => field.reportValidity())) return;
    setBusy(true);
    const result = await dialog.onConfirm(run);
    setBusy(false);
    if (!result.ok) return setError(result);
    if (dialog.done) say(dialog.done);
    close();
  };
  return (
    <>
      <button class={style} onClick={() => setOpen(true)}>
        {action}
      </button>
      {isOpen && (
        <Dialog title={title} onClose={close}>
          <div class="consequence" ref={consequence}>
            {dialog.children}
          </div>
          <Submit
            action={action}
            isDangerous={isDangerous}
            isBusy={isBusy}
            error={error}
            other={[isDangerous ? t.goBack : t.cancel, close]}
            onClick={confirm}
          />
        </Dialog>
      )}
    </>
  );
}
