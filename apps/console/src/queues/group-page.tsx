import type { Result, Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PageProps } from '../frame/page.js';
import { useAction } from '../parts/action.js';
import { useQuery } from '../parts/use-query.js';
import { Confirm } from '../parts/confirm.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Select } from '../parts/field.js';
import { Time, useLanguage } from '../parts/values.js';
import { Facts } from '../parts/facts.js';
import { ListSection } from '../sections/list-section.js';
import { useSectionTexts } from '../sections/sections-texts.js';
import { Discard } from './discard.js';
import { forecastOf } from './forecast.js';
import { effectText } from './message-effects.js';
import { GroupForecast, QueueName, TimeLeft } from './overview.js';
import { useQueueTexts } from './queues-texts.js';

type Group = Schemas['DeadLetterGroup'];
type Run = Schemas['DeadLetterRun'];

/** Messages of one queue with the same error. The address has both. */
export function GroupPage({ place }: PageProps): JSX.Element {
  const t = useQueueTexts();
  const { queue = '', error = '' } = place.query;
  const {
    value,
    error: problem,
    reload,
  } = useQuery('listDeadLetterGroups', { query: { limit: 100 } }, { everyMs: 5_000 });
  const group = value?.items.find((one) => one.queue === queue && one.error === error);
  const back = place.link([], { queue: null, error: null });
  return (
    <>
      <a class="back" href={back}>
        {t.back}
      </a>
      <h1 class="error">{error}</h1>
      <ErrorMessage error={problem} onRetry={reload} />
      {value && !group && <Empty next={<a href={back}>{t.back}</a>}>{t.gone}</Empty>}
      {group && (
        <>
          <Facts
            rows={[
              [t.queue, <QueueName key="queue" name={group.queue} />],
              [t.letters, group.letters.toLocaleString()],
              [t.orders, group.orders.toLocaleString()],
              [t.since, <Time key="since" iso={group.since} />],
              [t.closes, group.closesAt && <TimeLeft key="closes" until={group.closesAt} />],
              [t.replay, <GroupForecast key="replay" group={group} place={place} />],
            ]}
          />
          {!group.runId && <Decisions group={group} place={place} />}
          <h2>{t.each}</h2>
          <ListSection
            title={t.each}
            operation="listDeadLetters"
            query={{ state: 'waiting', queue, error }}
            place={place}
            empty={t.gone}
            idOf={({ id }) => id}
            linkOf={({ id }) => place.link(['letter', id])}
            columns={[
              { title: t.sent, show: ({ occurredAt }) => <Time iso={occurredAt} withSeconds /> },
              { title: t.orders, show: ({ reservationIds }) => reservationIds.length, isNumber: true },
              { title: t.lastError, show: ({ lastError }) => <span class="quoted">{lastError}</span> },
            ]}
          />
        </>
      )}
    </>
  );
}

const minuteChoices = [30, 60, 240, 1_440];

function Decisions({ group, place }: { group: Group; place: PageProps['place'] }): JSX.Element {
  const t = useQueueTexts();
  const { duration } = useSectionTexts();
  const language = useLanguage();
  const { run } = useAction();
  const [minutes, setMinutes] = useState(60);
  const { queue, error, letters, orders } = group;
  const { forecast, why } = forecastOf(group.replay);
  const follow = async (begun: Promise<Result<Run>>) => {
    const response = await begun;
    if (response.ok) place.go(['run', response.value.id]);
    return response;
  };
  const options = minuteChoices.map((choice) => [choice, duration(choice * 60)] as const);
  const prolong = () => run('prolongDeadLetterGroup', { body: { queue, error, minutes } });
  const replay = () => follow(run('replayDeadLetterGroup', { body: { queue, error } }));
  const discard = (reason: string) => follow(run('discardDeadLetterGroup', { body: { queue, error, reason } }));
  return (
    <>
      {forecast === 'fails' && (
        <div class="notice warn">
          <p>{t.failsNow}</p>
          <p class="quoted">{why}</p>
        </div>
      )}
      <div class="row">
        <Confirm
          title={t.replayTitle(letters)}
          action={t.replayAction(letters)}
          isPrimary={forecast !== 'fails'}
          onConfirm={replay}
        >
          <p>
            <b>{effectText(queue, 'replay', language)}</b>
          </p>
          <p>{t.replayEffect(letters)}</p>
        </Confirm>
        {group.closesAt && (
          <Confirm title={t.prolongTitle} action={t.prolongAction} onConfirm={prolong} done={t.prolonged}>
            <p>{t.prolongEffect(orders)}</p>
            <Select label={t.prolongBy} options={options} value={minutes} onChoose={setMinutes} />
          </Confirm>
        )}
        <Discard queue={queue} letters={letters} orders={orders} onDiscard={discard} />
      </div>
    </>
  );
}
