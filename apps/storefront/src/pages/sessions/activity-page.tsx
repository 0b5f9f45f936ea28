import { refusalText, type Client, type Refusal } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { useWords } from '../../texts/words.js';
import { goTo, linkTo } from '../route.js';
import { useSaleListTexts } from '../sale-list-texts.js';
import { linkedSessionId } from './next-session.js';
import { useSessions } from './use-sessions.js';

/** The address of an activity leads to its current session. */
export function ActivityPage({ client, activityId }: { client: Client; activityId: string }): JSX.Element {
  const { sessions, refusal } = useSessions(client, activityId);
  const saleId = sessions && linkedSessionId(sessions);
  useEffect(() => {
    // Not as a new page of the history: "back" would lead here again.
    if (saleId) goTo(linkTo.sale(saleId), true);
  }, [saleId]);
  return <NoSession isEmpty={sessions?.length === 0} refusal={refusal} />;
}

/** Stands in for a session until there is one to show. */
export function NoSession({ isEmpty, refusal }: { isEmpty: boolean; refusal: Refusal | null }): JSX.Element {
  const { t, language } = useWords();
  const own = useSaleListTexts();
  if (isEmpty)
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
