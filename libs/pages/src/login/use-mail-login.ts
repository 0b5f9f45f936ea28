import { logInWithCode, requestLoginCode, type Refusal } from '@floodgate/client';
import { useContext, useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { LanguageContext } from '../texts/texts-of.js';
import type { LoginStore } from './login-store.js';
import { ChoiceContext, SaleContext } from './login.js';
import { PendingLoginStore, type StoredLogin } from './mail-login-pending.js';
import { useCodeDelivery, type CodeDelivery } from './use-code-delivery.js';

/** Why the last step has failed. */
export interface LoginError {
  step: 'send' | 'enter';
  refusal: Refusal;
}

export interface MailLoginSteps {
  /** Null until a code is sent. */
  pending: StoredLogin | null;
  delivery: CodeDelivery;
  isSentAgain: boolean;
  busy: LoginError['step'] | null;
  error: LoginError | null;
  send: (email: string) => Promise<void>;
  enter: (code: string) => Promise<void>;
  /** Returns to the first step. */
  restart: () => void;
  clearError: () => void;
}

/** The two steps of a login by mail. All tabs of the browser are at the same step, also after a reload. */
export function useMailLogin(logins: LoginStore): MailLoginSteps {
  const { client } = logins;
  const language = useContext(LanguageContext);
  const saleId = useContext(SaleContext);
  const items = [...useContext(ChoiceContext)];
  const store = useMemo(() => new PendingLoginStore(logins), [logins]);
  const [pending, setPending] = usePending(store);
  const delivery = useCodeDelivery(client, store, pending);
  const [isSentAgain, setSentAgain] = useState(false);
  const [busy, setBusy] = useState<MailLoginSteps['busy']>(null);
  const [error, setError] = useState<LoginError | null>(null);
  // A code is sent at its last digit, and many people press Enter after it. That must not cost a second try.
  const tried = useRef('');

  const keep = (next: StoredLogin | null): void => {
    store.set(next);
    tried.current = '';
    setSentAgain(next !== null && pending !== null && delivery.state === 'sent');
    setPending(next);
    setError(null);
  };
  const begin = (step: LoginError['step']): void => {
    setBusy(step);
    setError(null);
  };
  const send = async (email: string): Promise<void> => {
    if (busy) return;
    begin('send');
    const returnUrl = logins.returnUrl?.();
    const target = saleId && { saleId, ...(items[0] && { items }), ...(returnUrl && { returnUrl }) };
    const request = { email, language, ...target, ...(pending && { loginId: pending.loginId }) };
    const response = await requestLoginCode(client, request, store.area);
    setBusy(null);
    if (!response.ok) return setError({ step: 'send', refusal: response });
    const { waitMs } = response.value;
    keep({ ...response.value, ...(waitMs !== undefined && { sendsAtMs: Date.now() + waitMs }) });
  };
  const enter = async (code: string): Promise<void> => {
    if (busy || !pending || (code !== '' && code === tried.current)) return;
    tried.current = code;
    begin('enter');
    const response = await logInWithCode(client, pending, code, store.area);
    setBusy(null);
    if (response.ok) return store.finish(response.value);
    if (response.code !== 'UNAUTHENTICATED') tried.current = '';
    setError({ step: 'enter', refusal: response });
  };
  const clearError = (): void => {
    tried.current = '';
    setError(null);
  };
  return { pending, delivery, isSentAgain, busy, error, send, enter, restart: () => keep(null), clearError };
}

function usePending(store: PendingLoginStore): [StoredLogin | null, (pending: StoredLogin | null) => void] {
  const [pending, setPending] = useState(() => store.current);
  useEffect(() => {
    const follow = ({ key }: StorageEvent): void => {
      if (key === store.key) setPending(store.current);
    };
    addEventListener('storage', follow);
    return () => removeEventListener('storage', follow);
  }, [store]);
  return [pending, setPending];
}
