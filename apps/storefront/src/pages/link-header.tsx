import type { LoginStore } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { useShopPage } from '../look/use-shop-page.js';
import { useSalesOf } from './order-sales.js';
import { Header } from './shop-frame.js';

/** Gives the page of a login link the name and the look of the sale's shop. */
export function LinkHeader({ logins, saleId }: { logins: LoginStore; saleId: string }): JSX.Element {
  const named = useMemo(() => [{ saleId }], [saleId]);
  const sale = useSalesOf(logins.client, named).get(saleId);
  useShopPage(sale?.shop, logins.client.url, !sale);
  useEffect(() => {
    if (sale) document.title = sale.shop?.name ?? sale.title;
  }, [sale]);
  return <Header logins={logins} owner={sale} page="sale" isLoading={!sale} />;
}
