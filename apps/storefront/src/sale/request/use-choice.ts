import { deviceStorage, useStoredState } from '@floodgate/pages';
import { useEffect, useState } from 'preact/hooks';
import { isOwnLogin, type Logins } from '../../login/logins.js';
import { noChoice, type Choice } from '../choice.js';

const prefix = 'floodgate choice ';

export interface KeptChoice {
  /** The same in all tabs of one account. */
  name: string;
  read: () => Choice;
  write: (choice: Choice) => void;
}

/**
 * Keeps the choice of an account for all tabs of this browser. The choice of a guest stays in this tab, and goes to the account that logs
 * in next.
 */
export function useChoice(logins: Logins, saleId: string, account: string | null | undefined): KeptChoice {
  const name = `${prefix}${saleId} ${account ?? ''}`;
  const [ofGuest, setOfGuest] = useStoredState(prefix + saleId, noChoice);
  const [, setChanges] = useState(0);
  const changed = (): void => setChanges((count) => count + 1);
  useEffect(() => {
    addEventListener('storage', changed);
    return () => removeEventListener('storage', changed);
  }, []);

  const read = (): Choice => (account ? parsed(deviceStorage.getItem(name)) : ofGuest);
  const write = (choice: Choice): void => {
    if (!account) return setOfGuest(choice);
    if (choice.items.length > 0) deviceStorage.setItem(name, JSON.stringify(choice));
    else deviceStorage.removeItem(name);
    changed();
  };
  useEffect(() => {
    if (!account || ofGuest.items.length === 0) return;
    setOfGuest(noChoice);
    if (isOwnLogin(logins)) write(ofGuest);
    // Somebody who logs in in another tab has not asked for these items.
    else if (read().items.length === 0) write({ items: ofGuest.items });
  }, [account, ofGuest]);
  return { name, read, write };
}

function parsed(text: string | null): Choice {
  try {
    const choice = JSON.parse(text ?? 'null') as Choice | null;
    return choice && Array.isArray(choice.items) ? choice : noChoice;
  } catch {
    return noChoice; // Something else wrote there.
  }
}
