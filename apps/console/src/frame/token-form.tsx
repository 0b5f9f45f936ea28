import { createClient, type Schemas } from '@floodgate/client';
import { requestOf } from '@floodgate/contracts/api';
import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { useFrameTexts } from './frame-texts.js';
import { logins } from './login.js';

/** Without an identity provider, staff paste a token that `floodgate token` has signed. */
export function TokenForm(): JSX.Element {
  const t = useFrameTexts();
  const field = useRef<HTMLInputElement>(null);
  const [error, setError] = useState<'tokenRefused' | 'tokenUnchecked' | null>(null);
  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const token = field.current?.value.replaceAll(/\s/g, '') ?? '';
    const expiresAtMs = expiryOf(token);
    if (expiresAtMs === null) return setError('tokenRefused');
    const me = await createClient({ token: () => token }).request<Schemas['Me']>(requestOf('getMe', {}).url);
    if (me.ok) logins.set({ token, name: me.value.accountId, expiresAtMs });
    else setError(me.status === 401 || me.status === 403 ? 'tokenRefused' : 'tokenUnchecked');
  };
  return (
    <form noValidate onSubmit={(event) => void submit(event)}>
      <label for="login-token">{t.token}</label>
      <div class="row">
        <input
          ref={field}
          id="login-token"
          type="password"
          autocomplete="current-password"
          aria-describedby="login-hint"
          aria-invalid={error === 'tokenRefused'}
          onInput={() => setError(null)}
        />
        <button class="primary">{t.useToken}</button>
      </div>
      <small id="login-hint" class={error ? 'fault' : ''} aria-live="polite">
        {t[error ?? 'tokenHint']}
      </small>
    </form>
  );
}

/** The claim `exp` in epoch milliseconds; null if the text is no JSON web token. The gateway checks the rest. */
function expiryOf(token: string): number | null {
  const [, claims = ''] = /^[\w-]+\.([\w-]+)\.[\w-]+$/.exec(token) ?? [];
  try {
    const { exp } = JSON.parse(atob(claims.replaceAll('-', '+').replaceAll('_', '/'))) as { exp?: unknown };
    return typeof exp === 'number' ? exp * 1_000 : null;
  } catch {
    return null;
  }
}
