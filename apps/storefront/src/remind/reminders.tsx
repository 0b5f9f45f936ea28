import { getReminderOffer, type Sale, type SalePhase } from '@floodgate/client';
import { useFirstViewPart } from '@floodgate/pages';
import type { JSX } from 'preact';
import type { Logins } from '../login/logins.js';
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
  const offered = useFirstViewPart(
    isUpcoming && Date.parse(sale.opensAt) - client.clock.now() > offeredUntilMs,
    async () => {
      const offer = await getReminderOffer(client, sale.id);
      return offer.ok && offer.value.available ? offer.value : null;
    },
  );
  if (!isUpcoming) return null;
  const save = async (): Promise<void> =>
    (await import('../look/calendar.js')).saveOpening({ ...sale, closesAt: sale.entriesCloseAt ?? sale.closesAt });
  return (
    <div class="remind row">
      <button onClick={() => void save()}>{t.remind}</button>
      {offered && account !== undefined && <RemindButton saleId={sale.id} logins={logins} account={account} />}
    </div>
  );
}
