import type { Refusal, Result } from '@floodgate/client';
import type { OperationName } from '@floodgate/contracts/api';
import { useCallback, useRef, useState } from 'preact/hooks';
import { call, type Input, type Output } from '../frame/api.js';
import { logInAgain } from '../frame/login.js';
import { actionsDone } from './use-query.js';

/** Longer than the gateway's own time-outs, because some actions change thousands of rows, and files take time to upload. */
const patienceMs = 90_000;

export interface Action {
  /**
   * Calls an operation that changes something. If the login has expired, the login opens beside the page, and then the
   * request is sent again.
   */
  run: <N extends OperationName>(name: N, input: Input<N>) => Promise<Result<Output<N>>>;
  isBusy: boolean;
  /** Why the last request failed. `<ErrorMessage>` has the texts. */
  error: Refusal | null;
  /** Removes the error, for example when somebody changes the form. */
  forget: () => void;
}

export function useAction(): Action {
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<Refusal | null>(null);
  /** The idempotency key of a request whose outcome is unknown. The same request again gets the same key, so it happens only once. */
  const open = useRef<{ request: string; key: string } | null>(null);
  const run = useCallback(async <N extends OperationName>(name: N, input: Input<N>) => {
    setBusy(true);
    setError(null);
    const request = JSON.stringify([name, input], (_, value: unknown) => (value instanceof Blob ? value.size : value));
    const key = open.current?.request === request ? open.current.key : newKey();
    open.current = { request, key };
    const send = () => call(name, input, { key, timeoutMs: patienceMs });
    let response = await send();
    while (!response.ok && response.code === 'UNAUTHENTICATED' && (await logInAgain())) response = await send();
    const isDecided = response.ok || (response.status >= 400 && response.status < 500);
    if (isDecided) open.current = null;
    setBusy(false);
    setError(response.ok ? null : response);
    // After a conflict, the page must show what has changed.
    if (response.ok || response.status === 409) actionsDone.value++;
    return response;
  }, []);
  return { run, isBusy, error, forget: useCallback(() => setError(null), []) };
}

const newKey = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');
