import type { SalePhase } from '@floodgate/client';
import { LoginForm, LoginSheet } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ShopLogin, type Logins } from '../login/logins.js';
import { useWords } from '../texts/words.js';
import type { Purchase } from './use-purchase.js';

interface Props {
  logins: Logins;
  phase: SalePhase;
  acceptsCodes?: boolean;
  /** Why to log in, if not in order to buy. */
  reason?: string;
  purchase: Pick<Purchase, 'needsLogin' | 'waitsToPay' | 'later' | 'forgetLogin'>;
}

/** The login in the page; above the page, if the buyer has pressed a button that needs it. */
export function SaleLogin({ logins, phase, acceptsCodes, purchase, reason: own }: Props): JSX.Element {
  const { t } = useWords();
  const usual = acceptsCodes ? t.logInForCode : phase === 'upcoming' ? t.logInEarly : t.logInToBuy;
  const reason = own ?? (phase === 'ended' ? t.logInToPay : usual);
  const pressed = purchase.waitsToPay ? t.logInAgain : (own ?? (purchase.later ? t.logInForTurn : t.logInToReserve));
  if (logins instanceof ShopLogin) return <ShopLoginCard logins={logins} reason={reason} />;
  if (purchase.needsLogin) return <LoginSheet logins={logins} reason={pressed} onClose={purchase.forgetLogin} />;
  return <LoginForm logins={logins} reason={reason} />;
}

/** Leads to the login of the shop whose page shows the sale. */
function ShopLoginCard({ logins, reason }: { logins: ShopLogin; reason: string }): JSX.Element {
  const { t } = useWords();
  return (
    <div class="login card">
      <p>{reason}</p>
      <button class="primary" onClick={logins.ask}>
        {t.logIn}
      </button>
      {logins.hasNoWay && <p role="alert">{t.logInAtShop}</p>}
    </div>
  );
}

/**
 * The account that is logged in: null for a guest, undefined until it is known.
 * @param tick a shop's login can change without notice, so the account is read again whenever this changes
 */
export function useAccount(logins: Logins, onChange: () => unknown, tick: unknown): string | null | undefined {
  const [account, setAccount] = useState<string | null>();
  const [, setChanges] = useState(0);
  const read = (): void => void logins.client.account().then(setAccount);
  useEffect(read, [logins, tick]);
  useEffect(
    () =>
      logins.subscribe(() => {
        setChanges((count) => count + 1);
        read();
        onChange();
      }),
    [logins, onChange],
  );
  return account;
}
