import { getReminderOffer, type Sale, type SalePhase } from '@floodgate/client';
import { useLater } from '@floodgate/pages';
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Logins } from '../login/logins.js';

/** The crowd that comes in the last minutes needs no reminder, and its pages ask for none. */
const offeredUntilMs = 5 * 60_000;

interface Props {
  logins: Logins;
  sale: Sale;
  phase: SalePhase;
  account: string | null | undefined;
  /** The page's login. It is hidden while the reminder shows its own. */
  children: ComponentChildren;
}

/** Adds "Remind me" before the opening, if the platform offers it. */
export function WithReminder({ logins, sale, phase, account, children }: Props): JSX.Element {
  const { client } = logins;
  const [hasSheet, onSheet] = useState(false);
  const isUpcoming = phase === 'upcoming';
  const row = useLater(isUpcoming && Date.parse(sale.opensAt) - client.clock.now() > offeredUntilMs, async () => {
    const offer = await getReminderOffer(client, sale.id);
    return offer.ok && offer.value.available ? import('./remind-row.js') : null;
  });
  return (
    <>
      {!hasSheet && children}
      {row && isUpcoming && account !== undefined && (
        <row.RemindRow saleId={sale.id} {...{ logins, account, onSheet }} />
      )}
    </>
  );
}
