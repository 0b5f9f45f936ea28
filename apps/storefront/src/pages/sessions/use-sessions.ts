import { listSales, lookAgainMsOf, type Client, type Refusal, type Result, type SaleSummary } from '@floodgate/client';
import { useEffect, useState } from 'preact/hooks';
import { pollList } from '../poll-list.js';
import { isOver } from '../sale-phase.js';
import { useClocked } from '../use-clocked.js';

/** How often the sessions are loaded again. Up to half of this time is added at random, because many pages are opened at the same time. */
const lookAgainMs = 30_000;
/** The most sales that the gateway returns at once. */
const pageSize = 100;

/** An activity's sessions, from those that ended within a day. They open and close on time, without a request. */
export function useSessions(
  client: Client,
  activityId: string,
): { sessions: SaleSummary[] | null; refusal: Refusal | null } {
  const [listed, setListed] = useState<SaleSummary[] | null>(null);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const look = async (signal: AbortSignal): Promise<number> => {
    const response = await listSessions(client, activityId, null);
    if (signal.aborted) return 0;
    setRefusal(response.ok ? null : response);
    if (!response.ok) return lookAgainMs / 5;
    setListed(response.value);
    // The page of a session polls this list too, so the gateway's pace for its crowd applies.
    return Math.max(lookAgainMs, ...response.value.map(({ id }) => lookAgainMsOf(client, id)));
  };
  useEffect(() => pollList(look), [client, activityId]);
  return { sessions: useClocked(client.clock, listed), refusal };
}

/** Reads on until it has both the current session and the next, because a busy day's ended sessions can fill a page. */
async function listSessions(client: Client, activityId: string, cursor: string | null): Promise<Result<SaleSummary[]>> {
  const page = await listSales(client, cursor, { activityId, limit: pageSize });
  if (!page.ok) return page;
  const { items, nextCursor } = page.value;
  if (nextCursor === null || items.filter((one) => !isOver(one)).length > 1) return { ok: true, value: items };
  const rest = await listSessions(client, activityId, nextCursor);
  return rest.ok ? { ok: true, value: [...items, ...rest.value] } : rest;
}
