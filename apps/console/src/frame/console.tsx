import type { Language } from '@floodgate/client';
import { LanguageContext, useLanguageChoice } from '@floodgate/pages';
import type { JSX } from 'preact';
import { HealthBanner } from '../health/health-banner.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Toasts } from '../parts/toast.js';
import { Frame } from './frame.js';
import { useFrameTexts } from './frame-texts.js';
import { LoginBeside } from './login-beside.js';
import { LoginPage, NoRole } from './login-page.js';
import { LoginWindow, loginWindow } from './login-window.js';
import { useAddress } from './place.js';
import { useMe } from './use-me.js';

/** The whole console: the login, or the pages of the person who is logged in. */
export function Console(): JSX.Element {
  const [language, chooseLanguage] = useLanguageChoice();
  const other: Language = language === 'en' ? 'zh-CN' : 'en';
  return (
    <LanguageContext.Provider value={language}>
      <Door onLanguage={() => chooseLanguage(other)} />
      <Toasts />
    </LanguageContext.Provider>
  );
}

function Door({ onLanguage }: { onLanguage: () => void }): JSX.Element {
  const { me, error, load } = useMe();
  const { area } = useAddress();
  const t = useFrameTexts();
  if (area === loginWindow) return <LoginWindow />;
  if (me === 'nobody') return <LoginPage onLanguage={onLanguage} />;
  if (error)
    return (
      <main class="door">
        <h1>Floodgate</h1>
        <HealthBanner hasLink={false} />
        <ErrorMessage error={error} onRetry={load} />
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
