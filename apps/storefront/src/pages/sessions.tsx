import { listSales, lookAgainMsOf, refusalText, type Client, type Refusal, type SaleSummary } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useWords } from '../texts/words.js';
import { pollList } from './poll-list.js';
import { goTo, linkTo } from './route.js';
import { withCurrentSessions } from './sale-link.js';
import { useClocked } from './use-clocked.js';
import { useSaleListTexts } from './sale-list-texts.js';

/** How often the sessions are loaded again. Up to half of this time is added at random, because many pages are opened at the same time. */
const lookAgainMs = 30_000;
/** The most sessions of an activity, and the most sales that the gateway returns at once. */
const sessionsMax = 100;

/** The address of an activity leads to the session that is open, or opens next. */
export function ActivityPage({ client, activityId }: { client: Client; activityId: string }): JSX.Element {
  const { t, language } = useWords();
  const own = useSaleListTexts();
  const { sessions, refusal } = useSessions(client, activityId);
  const current = sessions && withCurrentSessions(sessions)[0];
  useEffect(() => {
    // Not as a new page of the history: "back" would lead here again.
    if (current) goTo(linkTo.sale(current.id), true);
  }, [current?.id]);
  if (sessions?.length === 0)
    return (
      <div class="empty card">
        <h1>{own.noSales}</h1>
        <p>{own.noSalesHint}</p>
      </div>
    );
  return (
    <p class="empty" role="status">
      {refusal ? refusalText(refusal, language) : t.loading}
    </p>
  );
}

/** Loads the sessions again and again. */
export function useSessions(
  client: Client,
  activityId: string,
): { sessions: SaleSummary[] | null; refusal: Refusal | null } {
  const [listed, setListed] = useState<SaleSummary[] | null>(null);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const look = async (signal: AbortSignal): Promise<number> => {
    const response = await listSales(client, null, { activityId, limit: sessionsMax });
    if (signal.aborted) return 0;
    setRefusal(response.ok ? null : response);
    if (response.ok) setListed(response.value.items);
    // The page of a session polls this list too, so the gateway's pace for its crowd applies.
    const pacesMs = response.ok ? response.value.items.map(({ id }) => lookAgainMsOf(client, id)) : [];
    return Math.max(response.ok ? lookAgainMs : lookAgainMs / 5, ...pacesMs);
  };
  useEffect(() => pollList(look), [client, activityId]);
  return { sessions: useClocked(client.clock, listed), refusal };
}
