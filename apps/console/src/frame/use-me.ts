import { type Refusal, type Schemas } from '@floodgate/client';
import { useCallback, useEffect, useState } from 'preact/hooks';
import { Shared } from '../parts/shared.js';
import { againMs, mayRecover } from '../parts/use-query.js';
import { call } from './api.js';
import { logins } from './login.js';
import { roles, type Me } from './page.js';

/** Rises when this page has changed somebody's roles or permissions, which may be those of its own user. */
export const rightsChanged = new Shared(0);

/** After this time, the page offers what an operator has allowed elsewhere, and no longer what was taken back. */
const refreshMs = 60_000;

/** Who is logged in; null while that is unknown. A login that has only expired stays: the next request asks for a new one. */
export function useMe(): { me: Me | 'nobody' | null; error: Refusal | null; load: () => void } {
  const [me, setMe] = useState<Me | 'nobody' | null>(logins.current ? null : 'nobody');
  const [error, setError] = useState<Refusal | null>(null);
  const show = (response: Schemas['Me']): void => {
    const found = { ...response, roles: roles.filter((role) => response.roles.includes(role)) };
    setMe((known) => (JSON.stringify(known) === JSON.stringify(found) ? known : found));
  };
  const load = useCallback(async (): Promise<void> => {
    if (!logins.current) {
      setError(null);
      return setMe('nobody');
    }
    setMe((known) => (known === 'nobody' ? null : known));
    const response = await call('getMe', {});
    setError(response.ok || response.status === 401 ? null : response);
    if (response.ok) show(response.value);
    else if (response.status === 401) logins.set(null);
  }, []);
  useEffect(() => {
    const timer = error && mayRecover(error) ? setTimeout(() => void load(), againMs) : undefined;
    return () => clearTimeout(timer);
  }, [error, load]);
  useEffect(() => {
    void load();
    return logins.subscribe(() => void load());
  }, [load]);
  useEffect(() => {
    // A failure changes nothing, so that nobody loses what they are typing.
    const refresh = async (): Promise<void> => {
      const token = logins.current?.token;
      if (!token || document.visibilityState !== 'visible') return;
      const response = await call('getMe', {});
      if (response.ok && logins.current?.token === token) show(response.value);
    };
    const timer = setInterval(() => void refresh(), refreshMs);
    const unsubscribe = rightsChanged.subscribe(() => void refresh());
    return () => {
      clearInterval(timer);
      unsubscribe();
    };
  }, []);
  return { me, error, load: () => void load() };
}
