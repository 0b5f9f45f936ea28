import { getReminder, removeReminder, setReminder, type Refusal, type Reminder } from '@floodgate/client';
import { useStoredState } from '@floodgate/pages';
import { useEffect, useRef, useState } from 'preact/hooks';
import { isOwnLogin, isShopLogin, type Logins } from '../login/logins.js';
import { sendLanguage } from '../login/mail-language.js';

/** A press that has waited longer for the login was probably forgotten. */
const forgottenMs = 30 * 60_000;

export interface Reminding {
  state: Reminder['state'];
  /** Null if nothing can reach the buyer, and undefined until that is known. */
  notifiedBy: Reminder['notifiedBy'] | null;
  isOn: boolean;
  refusal: Refusal | null;
  /** Whether a guest has pressed the button. */
  needsLogin: boolean;
  toggle: () => void;
  forgetLogin: () => void;
}

/** The buyer's reminder for a sale. A press without a login continues after the login. */
export function useReminder(logins: Logins, saleId: string, account: string | null): Reminding {
  const { client } = logins;
  const [state, setState] = useState<Reminder['state']>('none');
  const [notifiedBy, setNotifiedBy] = useState<Reminding['notifiedBy']>();
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const [pressedAtMs, setPressedAtMs] = useStoredState<number | null>(`floodgate remind ${saleId}`, null);
  /** Rises with each request, so that a response to an earlier one, or for another account, is ignored. */
  const turn = useRef(0);
  const isOn = state === 'waiting' || state === 'sent';

  const run = async (action: 'read' | 'set' | 'remove'): Promise<void> => {
    const mine = ++turn.current;
    const response = await { read: getReminder, set: setReminder, remove }[action](client, saleId);
    if (mine !== turn.current) return;
    setRefusal(response.ok || action === 'read' ? null : response);
    if (!response.ok) return;
    setState(response.value.state);
    setNotifiedBy(response.value.notifiedBy ?? null);
    // After a shop's own login, the platform may not know the buyer's time zone.
    if (action === 'set') await sendLanguage(client);
  };

  useEffect(() => {
    turn.current++;
    setState('none');
    setNotifiedBy(undefined);
    setRefusal(null);
    if (account === null) return;
    const wasPressed = pressedAtMs !== null && Date.now() - pressedAtMs < forgottenMs && isOwnLogin(logins);
    setPressedAtMs(null);
    void run(wasPressed ? 'set' : 'read');
  }, [account]);

  const toggle = (): void => {
    if (account !== null) return void run(isOn ? 'remove' : 'set');
    setPressedAtMs(Date.now());
    if (isShopLogin(logins)) logins.ask();
  };
  const needsLogin = account === null && pressedAtMs !== null;
  return { state, notifiedBy, isOn, refusal, needsLogin, toggle, forgetLogin: () => setPressedAtMs(null) };
}

const remove: typeof getReminder = async (client, saleId) => {
  const response = await removeReminder(client, saleId);
  return response.ok ? getReminder(client, saleId) : response;
};
