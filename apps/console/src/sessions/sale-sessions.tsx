import { formatCount, isRaffle, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import { addressOf } from '../frame/place.js';
import { useQuery } from '../parts/use-query.js';
import { ErrorMessage } from '../parts/error-message.js';
import { List } from '../parts/list.js';
import { Time } from '../parts/values.js';
import { StateChip } from '../sales/state-chip.js';
import { NewSessions } from './new-sessions.js';
import { PastSessions } from './past-sessions.js';
import { copiesMax, isDraft, isUnclosed } from './series.js';
import { SessionDecisions } from './session-decisions.js';
import { ChooseLeftovers, repricesLeftovers, SessionLeftovers } from './session-leftovers.js';
import { useSessionTexts } from './sessions-texts.js';

interface Props {
  sale: Schemas['Sale'];
  me: Me;
}

/** The activity of which a sale is a session, or the way to make one. */
export function SaleSessions({ sale, me }: Props): JSX.Element | null {
  const t = useSessionTexts();
  const [isOpen, setOpen] = useState(false);
  const id = sale.activityId;
  if (id !== undefined) return may(me, 'getActivity', sale) ? <Activity sale={sale} me={me} id={id} /> : null;
  if (isRaffle(sale) || !may(me, 'createActivity', sale) || copiesMax(sale) < 1) return null;
  return (
    <section class="card sale-sessions sale-part" aria-label={t.title}>
      <h2>{t.title}</h2>
      <p class="terms">{t.none}</p>
      <div class="row">
        <button onClick={() => setOpen(true)}>{t.repeat}</button>
      </div>
      {isOpen && <NewSessions sale={sale} onClose={() => setOpen(false)} />}
    </section>
  );
}

function Activity({ sale, me, id }: Props & { id: string }): JSX.Element {
  const t = useSessionTexts();
  const { value: activity, error, reload } = useQuery('getActivity', { path: { id } });
  const [isAdding, setAdding] = useState(false);
  if (!activity) return <ErrorMessage error={error} onRetry={reload} />;
  const unclosed = activity.sessions.filter(isUnclosed);
  return (
    <section class="card sale-sessions sale-part" aria-label={t.title}>
      <h2>{t.of(activity.title)}</h2>
      <p class="terms">{activity.oneSessionPerBuyer ? t.aboutOneEach : t.about}</p>
      <List
        title={t.title}
        rows={unclosed}
        empty={<p class="notice">{t.noneAhead}</p>}
        idOf={({ saleId }) => saleId}
        linkOf={({ saleId }) => addressOf('sales', [saleId])}
        current={sale.id}
        columns={[
          { title: t.opens, show: ({ opensAt }) => <Time iso={opensAt} /> },
          { title: t.closes, show: ({ endedAt, closesAt }) => <Time iso={endedAt ?? closesAt} /> },
          {
            title: t.units,
            isNumber: true,
            show: ({ units, leftovers }) => (leftovers ? t.plusLeftovers(units) : formatCount(units)),
          },
          { title: t.state, show: ({ state }) => <StateChip state={state} /> },
        ]}
      />
      {activity.sessions
        .filter((session) => session.saleId === sale.id || (isUnclosed(session) && repricesLeftovers(session)))
        .map((session) => (
          <SessionLeftovers key={session.saleId} activity={activity} session={session} />
        ))}
      {isDraft(sale) && may(me, 'updateSale', sale) && <ChooseLeftovers activity={activity} sale={sale} />}
      <SessionDecisions activity={activity} me={me} isSubmitter={sale.submittedBy === me.accountId} />
      {may(me, 'addSessions', activity) && (
        <div class="row">
          <button name="add-sessions" onClick={() => setAdding(true)}>
            {t.add}
          </button>
        </div>
      )}
      {isAdding && <NewSessions sale={sale} activity={activity} onClose={() => setAdding(false)} />}
      <PastSessions activity={activity} saleId={sale.id} me={me} />
    </section>
  );
}
