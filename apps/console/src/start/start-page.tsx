import type { JSX } from 'preact';
import { call } from '../frame/api.js';
import { may } from '../frame/may.js';
import type { PageProps } from '../frame/page.js';
import { useHealth } from '../health/use-health.js';
import { useLoaded, useReloadWhile } from '../parts/use-query.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Loading } from '../parts/loading.js';
import { timeText, useLanguage } from '../parts/values.js';
import { OpenShop } from '../staff/open-shop.js';
import { FirstSteps } from './first-steps.js';
import './start.css';
import { useStartTexts } from './start-texts.js';
import { keyOf, TaskRow } from './task-row.js';
import { readWork } from './tasks.js';

const lookAgainMs = 60_000;

/** What waits for this person, the most urgent first. */
export default function StartPage({ me }: PageProps): JSX.Element {
  const t = useStartTexts();
  const language = useLanguage();
  const read = async () => ({ ok: true, value: await readWork(call, me) }) as const;
  const loaded = useLoaded(`work of ${me.accountId}`, read, { everyMs: lookAgainMs });
  const { value: work, isLoading, reload } = loaded;
  useReloadWhile(work?.isCounting ?? false, loaded);
  const isHealthy = useHealth()?.state === 'ok';
  const next = work?.next;
  const opening = next ? t.nextOpening(next.title, timeText(next.opensAt, language)) : t.noOpening;
  return (
    <>
      <h1>{t.title}</h1>
      <OpenShop me={me} />
      {may(me, 'createSale') && <FirstSteps me={me} />}
      <Loading isLoading={isLoading} hasValue={work !== null} />
      <ErrorMessage error={work?.error ?? null} onRetry={reload} />
      {work?.tasks.length === 0 && !work.error && <Empty next={opening}>{isHealthy ? t.nothing : t.noTasks}</Empty>}
      {work && work.tasks.length > 0 && (
        <>
          <ul class="tasks card">
            {work.tasks.map((task) => (
              <TaskRow key={keyOf(task)} task={task} me={me} />
            ))}
          </ul>
          <p class="when">{opening}</p>
        </>
      )}
    </>
  );
}
