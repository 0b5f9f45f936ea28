import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { logOut } from '../login/log-out.js';
import { isShopLogin, type Logins } from '../login/logins.js';
import { useAccount } from '../login/use-account.js';
import { useWords } from '../texts/words.js';
import { useSecondScript } from '../scripts/scripts.js';

/**
 * The way to the orders and to the logout, below a sale in a shop's own page. A link to the storefront would not do: the buyer is logged in
 * only on the shop's host.
 */
export function EmbeddedAccount({ logins, saleId }: { logins: Logins; saleId: string }): JSX.Element {
  const { t } = useWords();
  const [isOpen, setOpen] = useState(false);
  const account = useAccount(logins, isOpen);
  const second = useSecondScript(isOpen);
  return (
    <>
      <div class="row" style={{ justifyContent: 'space-between', marginTop: '0.8rem' }}>
        <button class="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {t.myOrders}
        </button>
        {/* A shop ends its own logins. */}
        {account && !isShopLogin(logins) && (
          <button class="link" title={logins.current?.name} onClick={() => logOut(logins)}>
            {t.logOut}
          </button>
        )}
      </div>
      {isOpen && second && account !== undefined && (
        <second.EmbeddedOrders logins={logins} saleId={saleId} account={account} />
      )}
    </>
  );
}
