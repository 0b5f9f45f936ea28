import { LoginForm } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { isShopLogin, type Logins } from '../login/logins.js';
import { useWords } from '../texts/words.js';
import { Orders } from './order-list.js';
import { useSalesOf } from './order-sales.js';

interface Props {
  logins: Logins;
  saleId: string;
  account: string | null;
}

/** The buyer's orders at the merchant of this sale, with their receipts and withdrawals. */
export function EmbeddedOrders({ logins, saleId, account }: Props): JSX.Element | null {
  const { t } = useWords();
  const { client } = logins;
  const thisSale = useMemo(() => [{ saleId }], [saleId]);
  const merchantId = useSalesOf(client, thisSale).get(saleId)?.merchantId;
  if (account) return merchantId ? <Orders key={account} client={client} embeddedBy={merchantId} /> : null;
  if (!isShopLogin(logins)) return <LoginForm logins={logins} reason={t.logInToSee} hasFocus />;
  return (
    <div class="login card">
      <p>{t.logInToSee}</p>
      <button class="primary" onClick={logins.ask}>
        {t.logIn}
      </button>
      {logins.hasNoWay && <p role="alert">{t.logInAtShop}</p>}
    </div>
  );
}
