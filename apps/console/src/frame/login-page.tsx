import { LoginForm } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useQuery } from '../parts/use-query.js';
import { useFrameTexts } from './frame-texts.js';
import { isMailLogin, logins, logOut, useLoginOffer } from './login.js';
import { roles, type Me, type Role } from './page.js';
import { TokenForm } from './token-form.js';

/** The first page of somebody who is not logged in. */
export function LoginPage({ onLanguage }: { onLanguage: () => void }): JSX.Element {
  const t = useFrameTexts();
  const offer = useLoginOffer();
  const areLoginsDown = useLoginsDown();
  const reasons = offer?.staffMail
    ? { 'openid-connect': t.logIn, name: t.logInByNameOrMail, none: t.logIn }
    : { 'openid-connect': t.logIn, name: t.logInByName, none: t.logInByToken };
  return (
    <main class="door">
      <img src="./favicon.svg" alt="" width="44" height="44" />
      <h1>{t.welcome}</h1>
      {areLoginsDown && (
        <p class="notice warn logins-down" role="alert">
          <b>{t.loginsDown}</b> {t.loginsDownHint} <code>floodgate health --internal URL</code>
        </p>
      )}
      <LoginForm logins={logins} reason={reasons[offer?.kind ?? 'openid-connect']} hasFocus>
        <StaffFields />
      </LoginForm>
      <button class="link" onClick={onLanguage}>
        {t.otherLanguage}
      </button>
    </main>
  );
}

/** Whether the gateway says that staff can't log in by email right now. */
export function useLoginsDown(): boolean {
  const isByMail = useLoginOffer()?.staffMail;
  return useQuery('getStaffLoginStatus', isByMail && {}, { everyMs: 5_000 }).value?.state === 'down';
}

/** What the console adds to the login form. @param chosen the role at first */
export function StaffFields({ chosen }: { chosen?: Role | undefined }): JSX.Element | null {
  const offer = useLoginOffer();
  return offer && (offer.kind === 'none' ? <TokenForm /> : <RoleChoice chosen={chosen} />);
}

/** In development, people say what their role is. */
function RoleChoice({ chosen = 'merchant' }: { chosen?: Role | undefined }): JSX.Element {
  const t = useFrameTexts();
  return (
    <fieldset class="roles">
      <legend>{t.role}</legend>
      {roles.map((role) => (
        <label key={role}>
          <input type="radio" name="role" value={role} defaultChecked={role === chosen} />
          <span>
            <b>{t.roles[role]}</b> {t.tasks[role]}
          </span>
        </label>
      ))}
    </fieldset>
  );
}

/** For accounts of buyers. */
export function NoRole({ me }: { me: Me }): JSX.Element {
  const t = useFrameTexts();
  const offer = useLoginOffer();
  const change = (): void => {
    if (offer?.kind === 'openid-connect' && !isMailLogin()) void logins.redirect(true);
    else logOut();
  };
  return (
    <main class="door">
      <h1>{t.noRole(logins.current?.name ?? me.accountId)}</h1>
      <p>{t.noRoleHint}</p>
      <button class="primary" onClick={change}>
        {t.otherAccount}
      </button>
    </main>
  );
}
