import type { JSX } from 'preact';
import type { PageProps } from '../frame/page.js';
import { useAction } from '../parts/action.js';
import { ErrorMessage } from '../parts/error-message.js';
import { say } from '../parts/toast.js';
import { Time } from '../parts/values.js';
import { ListSection } from '../sections/list-section.js';
import { QueueName } from './overview.js';
import { useQueueTexts } from './queues-texts.js';

/** Messages that have failed and wait for their next attempt. */
export function RetryingPage({ place }: PageProps): JSX.Element {
  const t = useQueueTexts();
  const { run, isBusy, error } = useAction();
  const tryAll = async (): Promise<void> => {
    const response = await run('replayDeadLetter', { path: { id: 'retrying' } });
    if (response.ok) say(t.sentAgain);
  };
  return (
    <>
      <a class="back" href={place.link([])}>
        {t.back}
      </a>
      <div class="head">
        <h1>{t.retrying}</h1>
        <button class="primary" aria-busy={isBusy} onClick={() => void tryAll()}>
          {t.tryAll}
        </button>
      </div>
      <p class="about">{t.retryingAbout}</p>
      <ErrorMessage error={error} />
      <ListSection
        title={t.retrying}
        operation="listDeadLetters"
        query={{ state: 'retrying', limit: 100 }}
        place={place}
        empty={t.noRetrying}
        idOf={({ id }) => id}
        linkOf={({ id }) => place.link(['letter', id])}
        columns={[
          { title: t.lastError, show: ({ lastError }) => <span class="quoted">{lastError}</span> },
          { title: t.queue, show: ({ queue }) => <QueueName name={queue} /> },
          { title: t.attempts, show: ({ attempts }) => attempts, isNumber: true },
          { title: t.orders, show: ({ reservationIds }) => reservationIds.length, isNumber: true },
          { title: t.sent, show: ({ occurredAt }) => <Time iso={occurredAt} withSeconds /> },
        ]}
      />
    </>
  );
}
