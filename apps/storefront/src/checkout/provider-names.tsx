import { listPaymentProviders, type Client, type Sale } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useProviderTexts } from './provider-texts.js';

/** The means of payment of a sale in one sentence. Nothing while they are unknown, or if all items are free. */
export function ProviderNames({ sale, client }: { sale: Sale; client: Client }): JSX.Element | null {
  const t = useProviderTexts();
  const [providers, setProviders] = useState<string[]>([]);
  const elsewhere = { online: null, 'at-pickup': t.atPickup, shop: t.inShop }[sale.payment ?? 'online'];
  const isFree = sale.items.every(({ price }) => price.amount === 0) && !sale.shipping?.fee.amount;
  useEffect(() => {
    if (elsewhere || isFree) return;
    void listPaymentProviders(client, sale.id).then(
      (response) => response.ok && setProviders(response.value.providers),
    );
  }, [client, sale.id, elsewhere, isFree]);
  if (isFree || (!elsewhere && providers.length === 0)) return null;
  return <small>{elsewhere ?? t.means(providers.map((name) => t.names[name]?.[0] ?? name).join(' · '))}</small>;
}
