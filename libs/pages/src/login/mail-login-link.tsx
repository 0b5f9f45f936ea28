import { logInWithLink, parseLoginLink, type BuyerLanguage, type LoginLink, type Refusal } from '@floodgate/client';
import { render, type ComponentChildren, type JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { LanguageContext } from '../texts/texts-of.js';
import type { LoginStore } from './login-store.js';
import { useLoginTexts } from './login-texts.js';
import { errorText } from './mail-login-error.js';
import { PendingLoginStore } from './mail-login-pending.js';
import { useMailLoginTexts } from './mail-login-texts.js';

/** Shows the page of a login link, until somebody has logged in or declined. Then the link's secret leaves the browser's history. */
export async function showLoginLink(
  logins: LoginStore,
  element: HTMLElement,
  language: BuyerLanguage,
  header: ComponentChildren,
): Promise<void> {
  await new Promise<void>((resolve) => {
    render(
      <LanguageContext.Provider value={language}>
        {header}
        <main style={{ width: 'min(28rem, 100%)', margin: '12vh auto 0', flex: 'none' }}>
          <LinkCard logins={logins} link={parseLoginLink(location.hash)} onDone={resolve} />
        </main>
      </LanguageContext.Provider>,
      element,
    );
  });
  render(null, element);
  history.replaceState(null, '', location.pathname + location.search);
}

interface Props {
  logins: LoginStore;
  /** Null if a mail program has cut the link. */
  link: LoginLink | null;
  onDone: () => void;
}

/** The same question, above a shop's own page. */
export function LoginLinkSheet({ onDone, ...props }: Props): JSX.Element {
  const { logIn } = useLoginTexts();
  const sheet = useRef<HTMLDialogElement>(null);
  useEffect(() => sheet.current?.showModal(), []);
  return (
    <dialog ref={sheet} class="sheet" aria-label={logIn} onClose={onDone}>
      <LinkCard {...props} onDone={() => sheet.current?.close()} />
    </dialog>
  );
}

/** Only the button uses the link, because mail scanners open pages too. The page names the account, because anybody can pass on a link. */
function LinkCard({ logins, link, onDone }: Props): JSX.Element {
  const t = useMailLoginTexts();
  const { logIn, notNow } = useLoginTexts();
  const [isBusy, setBusy] = useState(false);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const use = async (given: LoginLink): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    const store = new PendingLoginStore(logins);
    const loginId = store.current?.loginId;
    const response = await logInWithLink(logins.client, { ...given, ...(loginId && { loginId }) }, store.area);
    setBusy(false);
    if (!response.ok) return setRefusal(response);
    store.finish(response.value);
    onDone();
  };
  const isSpent = link === null || [400, 401, 403].includes(refusal?.status ?? 0);
  return (
    <div class="login card">
      <h1>{logIn}</h1>
      <p role="status" style={{ overflowWrap: 'anywhere' }}>
        {isSpent ? (refusal?.code === 'FORBIDDEN' ? t.notListed : t.spentLink) : t.logInAs(link.email)}
      </p>
      {refusal && !isSpent && (
        <small class="fault" role="alert">
          {errorText({ step: 'enter', refusal }, t)}
        </small>
      )}
      <div class="row">
        <button class="primary" aria-disabled={isBusy} onClick={isSpent ? onDone : () => void use(link)}>
          {isSpent ? t.goOn : logIn}
        </button>
        {!isSpent && (
          <button class="link" onClick={onDone}>
            {notNow}
          </button>
        )}
      </div>
    </div>
  );
}
