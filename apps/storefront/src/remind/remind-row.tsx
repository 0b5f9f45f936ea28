import { refusalText, type Refusal } from '@floodgate/client';
import { LoginSheet } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { ShopLogin, type Logins } from '../login/logins.js';
import { useWords } from '../texts/words.js';
import { useRemindTexts } from './remind-texts.js';
import { useReminder } from './use-reminder.js';

interface Props {
  logins: Logins;
  saleId: string;
  account: string | null;
  /** Says whether the row shows a login. A page has only one login form at a time. */
  onSheet: (isShown: boolean) => void;
}

/** "Remind me": asks for a mail before the opening, or takes it back. */
export function RemindRow({ logins, saleId, account, onSheet }: Props): JSX.Element {
  const t = useRemindTexts();
  const { language } = useWords();
  const { state, isOn, refusal, needsLogin, toggle, forgetLogin } = useReminder(logins, saleId, account);
  const hasSheet = needsLogin && !(logins instanceof ShopLogin);
  useLayoutEffect(() => {
    onSheet(hasSheet);
    return () => onSheet(false);
  }, [hasSheet]);
  const textOf = (one: Refusal): string => {
    if (one.code !== 'INVALID_TRANSITION') return refusalText(one, language);
    return 'reason' in one && one.reason === 'no-address' ? t.noAddress : t.tooLate;
  };
  return (
    <>
      {hasSheet && <LoginSheet logins={logins} reason={t.logIn} onClose={forgetLogin} />}
      <div class="remind row">
        <button onClick={toggle}>{isOn ? t.cancel : t.remind}</button>
        <p class={refusal ? 'fault' : 'terms'} style={{ flex: '1 1 9rem' }} role="status">
          {refusal ? textOf(refusal) : t[state]}
        </p>
      </div>
    </>
  );
}
