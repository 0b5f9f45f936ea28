import type { PendingLogin } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { LoginStore } from './login-store.js';
import { useLoginTexts } from './login-texts.js';
import type { LoginOffer } from './login.js';
import { errorText } from './mail-login-error.js';
import { useMailLoginTexts } from './mail-login-texts.js';
import { useMailLogin, type LoginError, type MailLoginSteps } from './use-mail-login.js';

interface Props {
  logins: LoginStore;
  /** The platform's other way to log in. */
  kind: LoginOffer['kind'];
  hasFocus: boolean;
  /** The form of that way. */
  children: ComponentChildren;
}

/** The login with a code in a mail. In development, the quicker login by name comes first. */
export function MailLogin({ logins, kind, hasFocus, children }: Props): JSX.Element {
  const t = useMailLoginTexts();
  const steps = useMailLogin(logins);
  const [wantsMail, setByMail] = useState(kind !== 'name' || steps.pending !== null);
  const isByMail = wantsMail || steps.pending !== null;
  // A field takes the focus only after the buyer has done something here. Otherwise the page would scroll to it.
  const isUsed = useRef(false);
  const noteUse = (): void => void (isUsed.current = true);
  // Staff can always paste a token, which also works while no mail arrives.
  const hasOtherWay = kind !== 'none' || logins.area !== '';
  const field = { steps, hasFocus: hasFocus || isUsed.current };
  return (
    <div class="login" style={{ display: 'contents' }} onFocusIn={noteUse} onClick={noteUse}>
      {!isByMail && children}
      {isByMail && (steps.pending ? <CodeStep {...field} pending={steps.pending} /> : <EmailStep {...field} />)}
      {hasOtherWay && !steps.pending && (
        <div class="row">
          <button class="link" onClick={() => setByMail(!isByMail)}>
            {isByMail ? t.otherWay : t.byMail}
          </button>
        </div>
      )}
    </div>
  );
}

interface StepProps {
  steps: MailLoginSteps;
  hasFocus: boolean;
}

function EmailStep({ steps, hasFocus }: StepProps): JSX.Element {
  const t = useMailLoginTexts();
  const { field, submit } = useField(hasFocus, steps.send);
  return (
    <form noValidate onSubmit={submit}>
      <label for="login-email">{t.email}</label>
      <div class="row">
        <input
          ref={field}
          id="login-email"
          inputMode="email"
          autoCorrect="off"
          autocomplete="email"
          autocapitalize="none"
          spellcheck={false}
          maxLength={254}
          aria-describedby="login-hint"
          aria-invalid={steps.error?.refusal.code === 'INVALID_REQUEST'}
          onInput={steps.clearError}
        />
        <button class="primary" aria-disabled={steps.busy !== null}>
          {steps.busy ? t.sending : t.sendCode}
        </button>
      </div>
      <Hint error={steps.error}>{t.emailHint}</Hint>
    </form>
  );
}

function CodeStep({ steps, hasFocus, pending }: StepProps & { pending: PendingLogin }): JSX.Element {
  const { email, codeLength } = pending;
  const t = useMailLoginTexts();
  const { logIn } = useLoginTexts();
  const { field, submit } = useField(hasFocus, steps.enter);
  const resend = async (): Promise<void> => {
    await steps.send(email);
    field.current?.select();
    field.current?.focus();
  };
  const enterAtLastDigit = (): void => {
    const typed = field.current?.value ?? '';
    steps.clearError();
    if (typed.replaceAll(/\P{Nd}/gu, '').length === codeLength) void steps.enter(typed);
  };
  return (
    <>
      <form noValidate onSubmit={submit}>
        <label for="login-code">{t.code}</label>
        <div class="row">
          <input
            ref={field}
            id="login-code"
            inputMode="numeric"
            autocomplete="one-time-code"
            spellcheck={false}
            autoCorrect="off"
            maxLength={64}
            aria-describedby="login-hint"
            aria-invalid={steps.error?.step === 'enter'}
            onInput={enterAtLastDigit}
          />
          <button class="primary" aria-disabled={steps.busy !== null}>
            {logIn}
          </button>
        </div>
        <Hint error={steps.error}>{steps.busy === 'send' ? t.sending : deliveryText(steps, email, t)}</Hint>
      </form>
      <div class="row">
        {(steps.delivery.state === 'sent' || steps.delivery.state === 'failed' || steps.error) && (
          <button class="link" aria-disabled={steps.busy !== null} onClick={() => void resend()}>
            {t.resend}
          </button>
        )}
        <button class="link" onClick={steps.restart}>
          {t.otherEmail}
        </button>
      </div>
    </>
  );
}

/** The only field of a form. */
function useField(hasFocus: boolean, use: (typed: string) => Promise<void>) {
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (hasFocus) field.current?.focus();
  }, []);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    field.current?.focus();
    void use(field.current?.value ?? '');
  };
  return { field, submit };
}

function Hint({ error, children }: { error: LoginError | null; children: string }): JSX.Element {
  const t = useMailLoginTexts();
  return (
    <small id="login-hint" class={error ? 'fault' : ''} aria-live="polite" style={{ overflowWrap: 'anywhere' }}>
      {error ? errorText(error, t) : children}
    </small>
  );
}

function deliveryText(
  { delivery, isSentAgain }: MailLoginSteps,
  email: string,
  t: ReturnType<typeof useMailLoginTexts>,
): string {
  if (delivery.state === 'waiting') return t.queued(email, delivery.minutes);
  if (delivery.state === 'sent') return (isSentAgain ? t.sentAgain : t.sentTo)(email);
  return delivery.state === 'delayed' ? t.delayed : t.notSent(email);
}
