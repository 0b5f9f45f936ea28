import { refusalText, type Refusal } from '@floodgate/client';
import type { JSX } from 'preact';
import { isShopLogin, type Logins } from '../login/logins.js';
import { useWords } from '../texts/words.js';
import { useSecondScript } from '../scripts/scripts.js';
import { useReminder } from './use-reminder.js';

interface Props {
  logins: Logins;
  saleId: string;
  account: string | null;
}

/** "Remind me": asks for a mail before the opening, or takes it back. */
export function RemindButton({ logins, saleId, account }: Props): JSX.Element {
  const { t: words, language } = useWords();
  const t = words.reminder;
  const { state, isOn, refusal, needsLogin, toggle, forgetLogin } = useReminder(logins, saleId, account);
  const hasSheet = needsLogin && !isShopLogin(logins);
  const second = useSecondScript();
  const textOf = (one: Refusal): string => {
    if (one.code !== 'INVALID_TRANSITION') return refusalText(one, language);
    return one.reason === 'no-address' ? t.noAddress : t.tooLate;
  };
  return (
    <>
      <button onClick={toggle}>{isOn ? t.cancel : t.remind}</button>
      <p class={refusal ? 'fault' : 'terms'} role="status">
        {refusal ? textOf(refusal) : state !== 'none' && t[state]}
      </p>
      {hasSheet && second && <second.LoginSheet logins={logins} reason={t.logIn} onClose={forgetLogin} />}
    </>
  );
}
