import {
  itemsInLoginLink,
  logInWithLink,
  parseLoginLink,
  type BuyerLanguage,
  type LoginLink,
  type Refusal,
  type Schemas,
} from '@floodgate/client';
import { render, type ComponentChildren, type JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { LanguageContext } from '../texts/texts-of.js';
import { handOverLogin } from './login-handover.js';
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
  saleId?: string,
): Promise<void> {
  await new Promise<void>((resolve) => {
    render(
      <LanguageContext.Provider value={language}>
        {header}
        <main style={{ width: 'min(28rem, 100%)', margin: '12vh auto 0', flex: 'none' }}>
          <LinkCard logins={logins} link={parseLoginLink(location.hash)} saleId={saleId} onDone={resolve} />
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
  saleId: string | undefined;
  onDone: () => void;
}

/** The buyer is logged in, and began on a shop's own page. Opening it takes another press, or the browser would block the tab. */
function ReturnCard({
  page,
  onReturn,
  onDone,
}: {
  page: string;
  onReturn: () => void;
  onDone: () => void;
}): JSX.Element {
  const t = useMailLoginTexts();
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => button.current?.focus(), []);
  return (
    <div class="login card">
      <h1>{t.loggedIn}</h1>
      <button ref={button} class="primary" style={{ overflowWrap: 'anywhere' }} onClick={onReturn}>
        {t.goOnAt(new URL(page).hostname)}
      </button>
      <button class="link" onClick={onDone}>
        {t.stayHere}
      </button>
    </div>
  );
}

/** Only the button uses the link, because mail scanners open pages too. The page names the account, because anybody can pass on a link. */
function LinkCard({ logins, link, saleId, onDone }: Props): JSX.Element {
  const t = useMailLoginTexts();
  const { logIn, notNow } = useLoginTexts();
  const [isBusy, setBusy] = useState(false);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const [login, setLogin] = useState<Schemas['MailLogin'] | null>(null);
  const use = async (given: LoginLink): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    const store = new PendingLoginStore(logins);
    const loginId = store.current?.loginId;
    const response = await logInWithLink(logins.client, { ...given, ...(loginId && { loginId }) }, store.area);
    setBusy(false);
    if (!response.ok) return setRefusal(response);
    store.finish(response.value);
    if (response.value.returnUrl && saleId) setLogin(response.value);
    else onDone();
  };
  if (login?.returnUrl && saleId) {
    const page = login.returnUrl;
    const onReturn = (): void => {
      handOverLogin(login, page, saleId, itemsInLoginLink(location.hash));
      onDone();
    };
    return <ReturnCard page={page} onReturn={onReturn} onDone={onDone} />;
  }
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
