import { noAnswer, type Language, type Refusal } from '@floodgate/client';
import { LanguageContext, useLanguageChoice } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useCallback, useEffect, useState } from 'preact/hooks';
import { Fault } from '../parts/fault.js';
import { Notices } from '../parts/notice.js';
import { call } from './api.js';
import { Frame } from './frame.js';
import { useFrameTexts } from './frame.texts.js';
import { LoginBeside } from './login-beside.js';
import { LoginPage, NoRole } from './login-page.js';
import { logins } from './login.js';
import { LoginWindow, loginWindow } from './login-window.js';
import { roles, type Me } from './page.js';
import { useAddress } from './place.js';

/** The whole console: the login, or the pages of the person who is logged in. */
export function Console(): JSX.Element {
  const [language, chooseLanguage] = useLanguageChoice();
  const other: Language = language === 'en' ? 'zh-CN' : 'en';
  return (
    <LanguageContext.Provider value={language}>
      <Door onLanguage={() => chooseLanguage(other)} />
      <Notices />
    </LanguageContext.Provider>
  );
}

function Door({ onLanguage }: { onLanguage: () => void }): JSX.Element {
  const { me, fault, load } = useMe();
  const { area } = useAddress();
  const t = useFrameTexts();
  if (area === loginWindow) return <LoginWindow />;
  if (me === 'nobody') return <LoginPage onLanguage={onLanguage} />;
  if (fault)
    return (
      <main class="door">
        <h1>Floodgate</h1>
        <Fault fault={fault} onRetry={load} />
      </main>
    );
  if (me === null)
    return (
      <main class="door">
        <p role="status">{t.loading}</p>
      </main>
    );
  if (me.roles.length === 0) return <NoRole me={me} />;
  return (
    <>
      {/* Another person gets new pages, and sees nothing of what was typed before. */}
      <Frame key={`${me.accountId} ${me.roles.join()}`} me={me} onLanguage={onLanguage} />
      <LoginBeside me={me} />
    </>
  );
}

/** Who is logged in; null while that is unknown. A login that has only expired stays: the next request asks for a new one. */
function useMe(): { me: Me | 'nobody' | null; fault: Refusal | null; load: () => void } {
  const [me, setMe] = useState<Me | 'nobody' | null>(logins.current ? null : 'nobody');
  const [fault, setFault] = useState<Refusal | null>(null);
  const load = useCallback(async (): Promise<void> => {
    if (!logins.current) return setMe('nobody');
    setFault(null);
    setMe((known) => (known === 'nobody' ? null : known));
    const answer = await call('getMe', {});
    // During an update, a gateway of an earlier release may answer. It does not say what the person may do.
    if (answer.ok && !answer.value.operations) return setFault(noAnswer('The gateway is being updated.'));
    const found = answer.ok && { ...answer.value, roles: roles.filter((role) => answer.value.roles.includes(role)) };
    if (found) setMe((known) => (JSON.stringify(known) === JSON.stringify(found) ? known : found));
    else if (!answer.ok && answer.status === 401) logins.set(null);
    else if (!answer.ok) setFault(answer);
  }, []);
  useEffect(() => {
    void load();
    return logins.subscribe(() => void load());
  }, [load]);
  return { me, fault, load: () => void load() };
}
