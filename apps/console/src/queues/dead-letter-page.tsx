import type { JSX } from 'preact';
import type { Output } from '../frame/api.js';
import type { PageProps } from '../frame/page.js';
import { useAction } from '../parts/action.js';
import { useQuery } from '../parts/use-query.js';
import { Confirm } from '../parts/confirm.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Time, useLanguage } from '../parts/values.js';
import { Facts } from '../parts/facts.js';
import { Discard } from './discard.js';
import { effectText } from './message-effects.js';
import { QueueName } from './overview.js';
import { useQueueTexts } from './queues-texts.js';

/** One message with its errors and its content. */
export function DeadLetterPage({ place }: PageProps): JSX.Element {
  const t = useQueueTexts();
  const { value: letter, error, reload } = useQuery('getDeadLetter', { path: { id: place.parts[1] ?? '' } });
  return (
    <>
      <a class="back" href={place.link(place.query['error'] ? ['group'] : [])}>
        {place.query['error'] ? t.runGroup : t.back}
      </a>
      <ErrorMessage error={error} onRetry={reload} />
      {letter && (
        <>
          <h1>{letter.message}</h1>
          <Facts
            rows={[
              [t.queue, <QueueName key="queue" name={letter.queue} />],
              [t.state, t.states[letter.state]],
              [t.sent, <Time key="sent" iso={letter.occurredAt} withSeconds />],
              [t.attempts, letter.attempts],
              [t.orders, letter.reservationIds.length],
            ]}
          />
          {(letter.state === 'waiting' || letter.state === 'retrying') && <Decisions letter={letter} />}
          <h2>{t.lastError}</h2>
          <pre class="quoted">{letter.lastError}</pre>
          {letter.firstError !== letter.lastError && (
            <>
              <h2>{t.firstError}</h2>
              <pre class="quoted">{letter.firstError}</pre>
            </>
          )}
          <h2>{t.content}</h2>
          <pre class="quoted">
            {typeof letter.body === 'string' ? letter.body : JSON.stringify(letter.body, null, 2)}
          </pre>
        </>
      )}
    </>
  );
}

function Decisions({ letter }: { letter: Output<'getDeadLetter'> }): JSX.Element {
  const t = useQueueTexts();
  const language = useLanguage();
  const { run } = useAction();
  const path = { id: letter.id };
  const replay = () => run('replayDeadLetter', { path });
  const discard = (reason: string) => run('discardDeadLetter', { path, body: { reason } });
  return (
    <div class="row">
      <Confirm title={t.replayTitle(1)} action={t.replayAction(1)} isPrimary onConfirm={replay} done={t.sentAgain}>
        <p>
          <b>{effectText(letter.queue, 'replay', language)}</b>
        </p>
        <p>{t.replayEffect(1)}</p>
      </Confirm>
      {letter.state === 'waiting' && (
        <Discard queue={letter.queue} letters={1} orders={letter.reservationIds.length} onDiscard={discard} />
      )}
    </div>
  );
}
