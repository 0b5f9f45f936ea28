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

/** "Remind me": asks for a reminder before the opening, or takes it back. A buyer whom nothing can reach gets no button. */
export function RemindButton({ logins, saleId, account }: Props): JSX.Element {
  const { t: words, language } = useWords();
  const t = words.reminder;
  const { state, notifiedBy, isOn, refusal, needsLogin, toggle, forgetLogin } = useReminder(logins, saleId, account);
  const hasSheet = needsLogin && !isShopLogin(logins);
  const second = useSecondScript();
  const textOf = (one: Refusal): string => {
    if (one.code !== 'INVALID_TRANSITION') return refusalText(one, language);
    return one.reason === 'no-address' ? t.noAddress : t.tooLate;
  };
  // A guest who asked before logging in learns only from the refusal that nothing reaches the account.
  const hasNoAddress = refusal?.code === 'INVALID_TRANSITION' && refusal.reason === 'no-address';
  const isOffered = account === null || (!hasNoAddress && Boolean(notifiedBy ?? refusal));
  return (
    <>
      {isOffered && <button onClick={toggle}>{isOn ? t.cancel : t.remind}</button>}
      <p class={refusal ? 'fault' : 'terms'} role="status">
        {refusal
          ? textOf(refusal)
          : state !== 'none' && t[state === 'waiting' && notifiedBy === 'shop' ? 'waitingAtShop' : state]}
      </p>
      {hasSheet && second && <second.LoginSheet logins={logins} reason={t.logIn} onClose={forgetLogin} />}
    </>
  );
}
