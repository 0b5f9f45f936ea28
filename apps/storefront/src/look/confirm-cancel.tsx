import type { JSX } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';

interface Props {
  /** The link that opens the question. */
  label: string;
  /** Says what the buyer would lose. */
  question: string;
  keep: string;
  confirm: string;
  isDisabled: boolean;
  onConfirm: () => void;
}

/** Asks before a cancellation. The safe choice gets the focus, so pressing Enter twice cancels nothing. */
export function ConfirmCancel({ label, question, keep, confirm, isDisabled, onConfirm }: Props): JSX.Element {
  const [step, setStep] = useState<'offered' | 'asked' | 'kept'>('offered');
  const root = useRef<HTMLDivElement>(null);
  const questionId = useId();
  useLayoutEffect(() => {
    if (step !== 'offered') root.current?.querySelector('button')?.focus();
    if (step === 'asked') root.current?.scrollIntoView({ block: 'nearest' });
  }, [step]);
  return (
    <div ref={root} class="cancel">
      {step === 'asked' ? (
        <div
          class="row notice"
          role="group"
          aria-labelledby={questionId}
          onKeyDown={({ key }) => key === 'Escape' && setStep('kept')}
        >
          <p id={questionId}>{question}</p>
          <button onClick={() => setStep('kept')}>{keep}</button>
          <button class="danger" aria-disabled={isDisabled} onClick={() => isDisabled || onConfirm()}>
            {confirm}
          </button>
        </div>
      ) : (
        <button class="link" onClick={() => setStep('asked')}>
          {label}
        </button>
      )}
    </div>
  );
}
