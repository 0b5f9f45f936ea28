import { floodgateVersion } from '@floodgate/contracts/version';
import type { JSX } from 'preact';
import { useLanguage } from '../parts/values.js';
import { say } from '../parts/toast.js';
import { useFrameTexts } from './frame-texts.js';
import { Icon } from './icon.js';
import { isMailLogin, logins, logOut, logOutEverywhere } from './login.js';
import type { Area, Me } from './page.js';
import { addressOf } from './place.js';

/** How many entries fit beside each other on a phone. Further ones are behind "More". */
const besideMax = 4;

interface Props {
  areas: readonly Area[];
  /** The path of the open area. */
  current: string;
  me: Me;
  onLanguage: () => void;
  onDialog: (dialog: 'search' | 'keys') => void;
}

/** A column on a desktop, a bar at the bottom of a phone. */
export function Navigation({ areas, current, me, onLanguage, onDialog }: Props): JSX.Element {
  const t = useFrameTexts();
  const language = useLanguage();
  const entry = ({ path, title }: Area): JSX.Element => (
    <a key={path} href={addressOf(path)} aria-current={path === current ? 'page' : undefined}>
      <Icon name={path} />
      <span>{title[language]}</span>
    </a>
  );
  const beside = areas.length > besideMax + 1 ? areas.slice(0, besideMax) : areas;
  const behind = areas.slice(beside.length);
  return (
    <header class="side" aria-label="Floodgate">
      <a class="brand" href="#/">
        <img src="./favicon.svg" alt="" width="26" height="26" />
        <span>Floodgate</span>
      </a>
      <button class="find" aria-keyshortcuts="/" onClick={() => onDialog('search')}>
        <Icon name="search" />
        <span>{t.search}</span>
        <kbd aria-hidden="true">/</kbd>
      </button>
      <nav aria-label={t.pages}>
        {beside.map(entry)}
        {behind.length > 0 && (
          <>
            <button class="more-pages" popovertarget="more-pages">
              <Icon name="more" />
              <span>{t.more}</span>
            </button>
            <div id="more-pages" popover="auto" onClick={({ currentTarget }) => currentTarget.hidePopover()}>
              {behind.map(entry)}
            </div>
          </>
        )}
      </nav>
      <Account me={me} onLanguage={onLanguage} onDialog={onDialog} />
    </header>
  );
}

/** Who is logged in, with the other language, the logout and the version. */
function Account({ me, onLanguage, onDialog }: Pick<Props, 'me' | 'onLanguage' | 'onDialog'>): JSX.Element {
  const t = useFrameTexts();
  const name = logins.current?.name ?? me.accountId;
  const roles = me.roles.map((role) => t.roles[role]).join(', ');
  const leaveEverywhere = async (): Promise<void> => {
    if (!(await logOutEverywhere()).ok) say(t.notLoggedOut);
  };
  return (
    <>
      <button class="account" popovertarget="account">
        <Icon name="person" />
        <span>
          <b>{name}</b> <small>{roles}</small>
        </span>
      </button>
      <div id="account" popover="auto" onClick={({ currentTarget }) => currentTarget.hidePopover()}>
        <button onClick={onLanguage}>{t.otherLanguage}</button>
        <button class="only-desktop" onClick={() => onDialog('keys')}>
          {t.keys} <kbd>?</kbd>
        </button>
        <button onClick={logOut}>{t.logOut}</button>
        {isMailLogin() && <button onClick={() => void leaveEverywhere()}>{t.logOutEverywhere}</button>}
        <small>Floodgate {floodgateVersion}</small>
      </div>
    </>
  );
}
