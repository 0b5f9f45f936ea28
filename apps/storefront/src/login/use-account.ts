import { useEffect, useState } from 'preact/hooks';
import type { Logins } from './logins.js';

/**
 * The account that is logged in: null for a guest, undefined until it is known.
 * @param tick a shop's login can change without notice, so the account is read again whenever this changes
 */
export function useAccount(logins: Logins, tick: unknown): string | null | undefined {
  const [account, setAccount] = useState<string | null>();
  const [, setChanges] = useState(0);
  const read = (): void => void logins.client.account().then(setAccount);
  useEffect(read, [logins, tick]);
  useEffect(
    () =>
      logins.subscribe(() => {
        setChanges((count) => count + 1);
        read();
      }),
    [logins],
  );
  return account;
}
