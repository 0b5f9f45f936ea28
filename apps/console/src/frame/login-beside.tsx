import { LoginSheet } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { useShared } from '../parts/shared.js';
import { useFrameTexts } from './frame-texts.js';
import { StaffFields, useLoginsDown } from './login-page.js';
import { client, isMailLogin, logins, waiting } from './login.js';
import { openLoginWindow } from './login-window.js';
import type { Me } from './page.js';

/** The login above a page whose login has expired. The page behind it stays as it is. */
export function LoginBeside({ me }: { me: Me }): JSX.Element | null {
  const request = useShared(waiting);
  useEffect(() => {
    if (!request) return;
    return logins.subscribe(() => {
      if (logins.current) void accountOfLogin().then((account) => request.settle(account === me.accountId));
    });
  }, [request, me.accountId]);
  return request && <Sheet me={me} onClose={() => request.settle(false)} />;
}

function Sheet({ me, onClose }: { me: Me; onClose: () => void }): JSX.Element {
  const t = useFrameTexts();
  const reason = useLoginsDown() ? `${t.logInAgain} ${t.loginsDown}` : t.logInAgain;
  return (
    <LoginSheet logins={logins} reason={reason} onRedirect={openLoginWindow} onClose={onClose}>
      <StaffFields chosen={me.roles[0]} />
    </LoginSheet>
  );
}

/** The token of a login by mail has no claims, but its name is the account. */
const accountOfLogin = async (): Promise<string | null | undefined> =>
  isMailLogin() ? logins.current?.name : client.account();
