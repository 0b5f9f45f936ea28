import { logInWithCode, requestLoginCode, type PendingLogin, type Refusal } from '@floodgate/client';
import { useContext, useState } from 'preact/hooks';
import { LanguageContext } from '../texts/texts-of.js';
import type { LoginStore } from './login-store.js';

/** Why the last step has failed. */
export interface Fault {
  step: 'send' | 'enter';
  refusal: Refusal;
}

export interface MailLoginSteps {
  /** Null until a code is sent. */
  pending: PendingLogin | null;
  isSentAgain: boolean;
  busy: Fault['step'] | null;
  fault: Fault | null;
  send: (email: string) => Promise<void>;
  enter: (code: string) => Promise<void>;
  /** Returns to the first step. */
  restart: () => void;
  clearFault: () => void;
}

/** The two steps of a login by mail. The second one survives a reload: phones often reload a page while its buyer reads the mail. */
export function useMailLogin(logins: LoginStore): MailLoginSteps {
  const { client } = logins;
  const language = useContext(LanguageContext);
  const key = `floodgate pending login ${client.url}`;
  const [pending, setPending] = useState(() => stored(key, client.clock.now()));
  const [isSentAgain, setSentAgain] = useState(false);
  const [busy, setBusy] = useState<MailLoginSteps['busy']>(null);
  const [fault, setFault] = useState<Fault | null>(null);

  const keep = (next: PendingLogin | null): void => {
    if (next) sessionStorage.setItem(key, JSON.stringify(next));
    else sessionStorage.removeItem(key);
    setSentAgain(next !== null && pending !== null);
    setPending(next);
    setFault(null);
  };
  const begin = (step: Fault['step']): void => {
    setBusy(step);
    setFault(null);
  };
  const send = async (email: string): Promise<void> => {
    if (busy) return;
    begin('send');
    const answer = await requestLoginCode(client, { email, language, ...(pending && { loginId: pending.loginId }) });
    setBusy(null);
    if (answer.ok) keep(answer.value);
    else setFault({ step: 'send', refusal: answer });
  };
  const enter = async (code: string): Promise<void> => {
    if (busy || !pending) return;
    begin('enter');
    const answer = await logInWithCode(client, pending, code);
    setBusy(null);
    if (!answer.ok) return setFault({ step: 'enter', refusal: answer });
    sessionStorage.removeItem(key);
    const { token, accountId, expiresAt } = answer.value;
    logins.set({ token, name: accountId, expiresAtMs: Date.parse(expiresAt) });
  };
  return {
    pending,
    isSentAgain,
    busy,
    fault,
    send,
    enter,
    restart: () => keep(null),
    clearFault: () => setFault(null),
  };
}

function stored(key: string, nowMs: number): PendingLogin | null {
  try {
    const pending = JSON.parse(sessionStorage.getItem(key) ?? 'null') as PendingLogin | null;
    return pending && Date.parse(pending.expiresAt) > nowMs ? pending : null;
  } catch {
    return null;
  }
}
