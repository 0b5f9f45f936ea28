import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Me } from '../frame/page.js';
import { addressOf } from '../frame/place.js';
import { ErrorMessage } from '../parts/error-message.js';
import { List } from '../parts/list.js';
import { useQuery } from '../parts/use-query.js';
import { Time } from '../parts/values.js';
import { useTotalColumns } from '../result/total-columns.js';
import { StateChip } from '../sales/state-chip.js';
import { isUnclosed } from './series.js';
import { useSessionTexts } from './sessions-texts.js';

interface Props {
  activity: Schemas['Activity'];
  /** The session whose page this is. */
  saleId: string;
  me: Me;
}

/** An activity's past sessions, newest first and a page at a time, because there can be thousands. */
export function PastSessions({ activity, saleId, me }: Props): JSX.Element | null {
  const t = useSessionTexts();
  const [cursors, setCursors] = useState<string[]>([]);
  const cursor = cursors.at(-1);
  const earlier = useQuery('getActivity', cursor !== undefined && { path: { id: activity.id }, query: { cursor } });
  const { sessions, nextCursor } = earlier.value ?? activity;
  const rows = sessions
    .filter((session) => !isUnclosed(session))
    .map((session) => ({ ...session, id: session.saleId }))
    .reverse();
  const totals = useTotalColumns(me, rows);
  if (rows.length === 0 && cursor === undefined) return null;
  return (
    <>
      <h3>{t.past}</h3>
      <ErrorMessage error={earlier.error} onRetry={earlier.reload} />
      <List
        title={t.past}
        rows={earlier.error ? null : rows}
        idOf={({ id }) => id}
        linkOf={({ id }) => addressOf('sales', [id])}
        current={saleId}
        columns={[
          { title: t.opens, show: ({ opensAt }) => <Time iso={opensAt} /> },
          ...totals,
          { title: t.state, show: ({ state }) => <StateChip state={state} /> },
        ]}
      />
      {(nextCursor ?? cursor) !== undefined && (
        <div class="row">
          <button name="later" disabled={cursor === undefined} onClick={() => setCursors(cursors.slice(0, -1))}>
            {t.later}
          </button>
          <button
            name="earlier"
            disabled={nextCursor === undefined || nextCursor === cursor || earlier.error !== null}
            onClick={() => setCursors([...cursors, nextCursor!])}
          >
            {t.earlier}
          </button>
        </div>
      )}
    </>
  );
}
