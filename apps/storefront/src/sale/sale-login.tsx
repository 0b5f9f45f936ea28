import type { Sale, SalePhase } from '@floodgate/client';
import { useStoredState } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { isShopLogin, type Logins } from '../login/logins.js';
import { useWords } from '../texts/words.js';
import { useSecondScript } from '../scripts/scripts.js';
import type { Purchase } from './request/use-purchase.js';
import { useDrawDeadline } from './use-draw-deadline.js';

interface Props {
  logins: Logins;
  sale: Sale;
  phase: SalePhase;
  account: string | null | undefined;
  /** Why to log in, if not in order to buy. */
  reason?: string;
  /** Whether the login is the buyer's next step. */
  isMain?: boolean;
  purchase: Purchase;
  /** A raffle's entry can wait for the login too. */
  entering?: { needsLogin: boolean; forgetLogin: () => void };
}

/** Offers a guest the login. It opens above the page when the guest presses this button, or another one that needs it. */
export function SaleLogin(props: Props): JSX.Element | null {
  const { logins, sale, phase, account, purchase, entering, reason: own, isMain } = props;
  const { afterLogin, request } = purchase.state;
  const needsLogin = !!afterLogin || !!entering?.needsLogin;
  const { t } = useWords();
  // A phone may load the page again while the buyer reads the code in a mail.
  const [isOpen, setOpen] = useStoredState(`floodgate logging in ${sale.id}`, false);
  useEffect(() => {
    if (account && isOpen) setOpen(false);
  }, [account]);
  const isOfShop = isShopLogin(logins);
  const hasSheet = account === null && (isOpen || needsLogin);
  const second = useSecondScript();
  const deadline = useDrawDeadline(purchase.view, logins.client.clock);
  if (account !== null) return null;
  const early = sale.firstCome ? t.logInToBeReady : t.logInEarly;
  const usual = sale.acceptsCodes ? t.logInForCode : phase === 'upcoming' ? early : t.logInToBuy;
  const reason = own ?? (phase === 'ended' ? t.logInToPay : usual);
  const pressed = afterLogin === 'pay' ? t.logInAgain : (own ?? (request ? t.logInForTurn : t.logInToReserve));
  const close = (): void => {
    setOpen(false);
    purchase.session.dismissLogin();
    entering?.forgetLogin();
  };
  return (
    <div class="login-offer">
      <p>{reason}</p>
      <button class={isMain ? 'primary' : ''} onClick={isOfShop ? logins.ask : () => setOpen(true)}>
        {t.logIn}
      </button>
      {isOfShop && logins.hasNoWay && <NoLogin />}
      {!isOfShop && hasSheet && second && (
        <second.LoginSheet
          logins={logins}
          reason={[needsLogin ? pressed : reason, deadline].join(' ').trim()}
          onClose={close}
        />
      )}
    </div>
  );
}

/** The shop's page has not told the element where its login is. The button that the buyer has pressed may be far from here. */
function NoLogin(): JSX.Element {
  const { t } = useWords();
  const [element, setElement] = useState<HTMLElement | null>(null);
  useEffect(() => void element?.scrollIntoView({ block: 'nearest' }), [element]);
  return (
    <p ref={setElement} class="fault" role="alert">
      {t.logInAtShop}
    </p>
  );
}
