import { getReminderOffer, type Sale, type SalePhase } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Logins } from '../login/logins.js';
import { loadSecondScript } from '../scripts/scripts.js';
import { useWords } from '../texts/words.js';
import { RemindButton } from './remind-button.js';

/** The crowd that comes in the last minutes needs no reminder, and its pages ask for none. */
const offeredUntilMs = 5 * 60_000;

interface Props {
  logins: Logins;
  sale: Sale;
  phase: SalePhase;
  account: string | null | undefined;
}

/**
 * Before the opening: an entry for the calendar, and "Remind me" if the platform offers it. That arrives in the same
 * row, so nothing moves.
 */
export function Reminders({ logins, sale, phase, account }: Props): JSX.Element | null {
  const { client } = logins;
  const { t } = useWords();
  const isUpcoming = phase === 'upcoming';
  const isEarly = isUpcoming && Date.parse(sale.opensAt) - client.clock.now() > offeredUntilMs;
  const [offered, setOffered] = useState(false);
  useEffect(() => {
    if (isEarly) void getReminderOffer(client, sale.id).then((offer) => setOffered(offer.ok && offer.value.available));
  }, [isEarly]);
  if (!isUpcoming) return null;
  const save = (): void =>
    void loadSecondScript().then(({ saveOpening }) =>
      saveOpening({ ...sale, closesAt: sale.entriesCloseAt ?? sale.closesAt }),
    );
  return (
    <div class="remind row">
      <button onClick={save}>{t.remind}</button>
      {offered && account !== undefined && <RemindButton saleId={sale.id} logins={logins} account={account} />}
    </div>
  );
}
