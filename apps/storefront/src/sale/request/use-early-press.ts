import { deviceStorage, readJson, useStoredState, writeJson } from '@floodgate/pages';
import { useEffect } from 'preact/hooks';
import { isOwnLogin, type Logins } from '../../login/logins.js';
import type { BuyPress } from './use-reserving.js';

/** After this time, a guest has probably forgotten the press. */
const forgottenMs = 15 * 60_000;

export interface EarlyPress {
  /** Whether a press in this tab waits for the login. */
  isWaiting: boolean;
  keep: (press: BuyPress | null) => void;
}

/**
 * Keeps a guest's press until the login. The tab in which the guest logs in continues it, because the link in a login mail opens a new one.
 * @param proceed null until the buyer is logged in and the sale takes the press
 */
export function useEarlyPress(saleId: string, logins: Logins, proceed: ((press: BuyPress) => void) | null): EarlyPress {
  const key = `floodgate guest press ${saleId}`;
  const [isWaiting, setWaiting] = useStoredState(`floodgate press ${saleId}`, false);
  const keep = (press: BuyPress | null): void => {
    writeJson(deviceStorage, key, press && { ...press, atMs: Date.now() });
    setWaiting(press !== null);
  };
  useEffect(() => {
    if (!proceed) return;
    if (!isOwnLogin(logins)) return setWaiting(false);
    const press = readJson<BuyPress & { atMs: number }>(deviceStorage, key);
    keep(null);
    if (press && Date.now() - press.atMs < forgottenMs) proceed(press);
  }, [proceed !== null]);
  return { isWaiting, keep };
}
