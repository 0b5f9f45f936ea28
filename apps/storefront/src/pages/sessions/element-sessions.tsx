import type { JSX } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { returnedSale } from '../../checkout/returned-order.js';
import type { ActivityProps } from '../../sale/sale-element.js';
import { NoSession } from './activity-page.js';
import { linkedSessionId } from './next-session.js';
import { unfinishedSession } from './session-hold.js';
import { SessionLinks } from './session-links.js';
import { useSessions } from './use-sessions.js';

/** Chooses the session of `<floodgate-sale activity="…">`. A buyer who comes back for an order or an entry gets its session. */
export function ElementSessions({ client, activityId, saleId, onChoose }: ActivityProps): JSX.Element | null {
  const { sessions, refusal } = useSessions(client, activityId);
  const [wanted] = useState(() => [returnedSale(), unfinishedSession(activityId)]);
  const first = sessions && (wanted.find((one) => sessions.some(({ id }) => id === one)) ?? linkedSessionId(sessions));
  useLayoutEffect(() => {
    if (!saleId && first) onChoose(first);
  }, [saleId, first]);
  if (!saleId) return <NoSession isEmpty={sessions?.length === 0} refusal={refusal} />;
  if (!sessions?.[0]) return null;
  return (
    <SessionLinks
      client={client}
      title={sessions[0].activityTitle ?? ''}
      sessions={sessions}
      saleId={saleId}
      onChoose={onChoose}
    />
  );
}
