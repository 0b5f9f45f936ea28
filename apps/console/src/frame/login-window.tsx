import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useFrameTexts } from './frame-texts.js';
import { logins } from './login.js';

/** The address of the window in which people log in again at the identity provider, while their page stays open. */
export const loginWindow = 'login-window';

export const openLoginWindow = (): void => void open(`#/${loginWindow}`, '_blank', 'popup,width=520,height=700');

/** Goes to the identity provider, comes back with a login, which all windows share, and closes itself. */
export function LoginWindow(): JSX.Element {
  const t = useFrameTexts();
  const [isDone] = useState(logins.isLoggedIn);
  useEffect(() => {
    if (isDone) close();
    else void logins.redirect();
  }, [isDone]);
  return (
    <main class="door">
      <p role="status">{isDone ? t.loggedIn : t.loading}</p>
    </main>
  );
}
