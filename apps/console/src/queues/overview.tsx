import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { PageProps } from '../frame/page.js';
import type { AreaPlace } from '../frame/place.js';
import { useQuery } from '../parts/use-query.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { List, type Column } from '../parts/list.js';
import { Time, useLanguage } from '../parts/values.js';
import { useSectionTexts } from '../sections/sections-texts.js';
import { forecastOf } from './forecast.js';
import { holdsOrders } from './message-effects.js';
import { purposes } from './purposes.js';
import { useQueueTexts } from './queues-texts.js';
import { StuckOrders } from './stuck-orders.js';

type Group = Schemas['DeadLetterGroup'];

const everyMs = 5_000;

/** Failed messages, stuck orders and the RabbitMQ queues. A link with `?show=failed` or `?show=stuck` scrolls to its list. */
export function Overview({ place }: PageProps): JSX.Element {
  const t = useQueueTexts();
  const groups = useQuery('listDeadLetterGroups', { query: { limit: 100 } }, { everyMs });
  const items = groups.value?.items.toSorted((a, b) => b.orders - a.orders || b.letters - a.letters);
  const { show } = place.query;
  const isLoaded = items !== undefined;
  useEffect(() => {
    document.getElementById(`list-${show}`)?.scrollIntoView();
  }, [show, isLoaded]);
  return (
    <>
      <section id="list-failed">
        <h2>{t.groups}</h2>
        <ErrorMessage error={groups.error} onRetry={groups.reload} />
        {items?.length === 0 && !groups.error && <Empty>{t.calm}</Empty>}
        {items && items.length > 0 && (
          <>
            <Summary groups={items} />
            <Groups groups={items} place={place} />
          </>
        )}
      </section>
      <section id="list-stuck">
        <h2>{t.stuck}</h2>
        <StuckOrders place={place} />
      </section>
      <section>
        <h2>{t.all}</h2>
        <Queues place={place} />
      </section>
    </>
  );
}

/** The most important fact in one sentence. */
function Summary({ groups }: { groups: readonly Group[] }): JSX.Element {
  const t = useQueueTexts();
  const { duration } = useSectionTexts();
  const letters = groups.reduce((sum, group) => sum + group.letters, 0);
  const onHold = groups.reduce((sum, { queue, orders }) => sum + (holdsOrders(queue) ? orders : 0), 0);
  const closesAt = groups.flatMap((group) => group.closesAt ?? []).toSorted()[0];
  return (
    <p class="summary bad">
      {t.decide(letters, onHold)} {closesAt && t.deadline(duration(secondsUntil(closesAt)))}
    </p>
  );
}

/** `21 min`. The exact time appears under the pointer. */
export function TimeLeft({ until }: { until: string }): JSX.Element {
  const t = useSectionTexts();
  return (
    <time dateTime={until} title={until}>
      {t.duration(secondsUntil(until))}
    </time>
  );
}

const secondsUntil = (time: string): number => Math.max(0, Math.round((Date.parse(time) - Date.now()) / 1_000));

function Groups({ groups, place }: { groups: readonly Group[]; place: AreaPlace }): JSX.Element {
  const t = useQueueTexts();
  const language = useLanguage();
  const columns: Column<Group>[] = [
    {
      title: t.error,
      show: ({ queue, error }) => (
        <span class="cause">
          <span class="quoted">{error}</span>
          <small>{purposes[language][queue] ?? queue}</small>
        </span>
      ),
    },
    { title: t.letters, show: ({ letters }) => letters.toLocaleString(), isNumber: true },
    { title: t.orders, show: ({ orders }) => orders.toLocaleString(), isNumber: true },
    { title: t.since, show: ({ since }) => <Time iso={since} /> },
    { title: t.closes, show: ({ closesAt }) => closesAt && <TimeLeft until={closesAt} /> },
    { title: t.replay, show: (group) => <GroupForecast group={group} place={place} /> },
  ];
  return (
    <List
      title={t.groups}
      columns={columns}
      rows={groups}
      idOf={({ queue, error }) => `${queue} ${error}`}
      linkOf={({ queue, error }) => place.link(['group'], { queue, error })}
    />
  );
}

export function GroupForecast({ group, place }: { group: Group; place: AreaPlace }): JSX.Element {
  const t = useQueueTexts();
  if (group.runId) return <a href={place.link(['run', group.runId])}>{t.running}</a>;
  const { forecast } = forecastOf(group.replay);
  const style = { processed: 'good', acknowledged: 'good', fails: 'bad', unknown: '' }[forecast];
  return <span class={`chip ${style}`}>{t.forecasts[forecast]}</span>;
}

/** What the queue is for, and its name. */
export function QueueName({ name }: { name: string }): JSX.Element {
  const purpose = purposes[useLanguage()][name];
  return (
    <span class="queue-name">
      {purpose && <span>{purpose}</span>}
      <small>{name}</small>
    </span>
  );
}

function Queues({ place }: { place: AreaPlace }): JSX.Element {
  const t = useQueueTexts();
  const { duration } = useSectionTexts();
  const { value, error, reload } = useQuery('listQueues', {}, { everyMs });
  // Queues in which something waits come first. Figures from before a failed request would pass for current ones.
  const rows = (error ? null : value)?.items.toSorted((a, b) => Number(isBusy(b)) - Number(isBusy(a)));
  const columns: Column<Schemas['Queue']>[] = [
    { title: t.queue, show: ({ name }) => <QueueName name={name} /> },
    { title: t.waiting, show: ({ waiting }) => waiting.toLocaleString(), isNumber: true },
    { title: t.oldest, show: ({ oldestSeconds: age }) => age !== null && duration(age), isNumber: true },
    {
      title: t.drain,
      show: ({ waiting, drainSeconds }) =>
        drainSeconds !== null ? duration(drainSeconds) : waiting > 0 && <span class="chip warn">{t.growing}</span>,
      isNumber: true,
    },
    {
      title: t.retrying,
      show: ({ retrying }) => (retrying > 0 ? <a href={place.link(['retrying'])}>{retrying.toLocaleString()}</a> : 0),
      isNumber: true,
    },
    {
      title: t.consumers,
      show: ({ consumers }) => (consumers > 0 ? consumers : <span class="chip bad">{t.noConsumer}</span>),
      isNumber: true,
    },
  ];
  return (
    <>
      <ErrorMessage error={error} onRetry={reload} />
      {rows?.length === 0 && <Empty>{t.all}</Empty>}
      <List title={t.all} columns={columns} rows={rows} idOf={({ name }) => name} />
    </>
  );
}

const isBusy = ({ waiting, retrying, consumers }: Schemas['Queue']): boolean =>
  waiting > 0 || retrying > 0 || consumers === 0;
