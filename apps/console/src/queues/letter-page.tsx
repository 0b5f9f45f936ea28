import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PageProps } from '../frame/page.js';
import { useAction } from '../parts/action.js';
import { useAnswer } from '../parts/answer.js';
import { Confirm } from '../parts/confirm.js';
import { Fault } from '../parts/fault.js';
import { Input } from '../parts/field.js';
import { Time } from '../parts/values.js';
import { Facts } from '../parts/facts.js';
import { useSectionTexts } from '../sections/sections.texts.js';
import type { Letter } from './letter.js';
import { QueueName } from './overview.js';
import { useQueueTexts } from './queues.texts.js';

/** One message with its errors and its content. */
export function LetterPage({ place }: PageProps): JSX.Element {
  const t = useQueueTexts();
  const path = `/v1/admin/dead-letters/${encodeURIComponent(place.parts[1] ?? '')}`;
  const { value: letter, fault, reload } = useAnswer<Letter>(path);
  return (
    <>
      <a class="back" href={place.link(place.query['error'] ? ['group'] : [])}>
        {place.query['error'] ? t.runGroup : t.back}
      </a>
      <Fault fault={fault} onRetry={reload} />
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
          {(letter.state === 'waiting' || letter.state === 'retrying') && <Decisions letter={letter} path={path} />}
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

function Decisions({ letter, path }: { letter: Letter; path: string }): JSX.Element {
  const t = useQueueTexts();
  const { reason: reasonLabel } = useSectionTexts();
  const { run } = useAction();
  const [reason, setReason] = useState('');
  const replay = () => run('POST', `${path}/replay`);
  return (
    <div class="row">
      <Confirm title={t.replayTitle(1)} action={t.replayAction(1)} isPrimary onConfirm={replay} done={t.sentAgain}>
        <p>{t.replayEffect(1)}</p>
      </Confirm>
      {letter.state === 'waiting' && (
        <Confirm
          title={t.discardTitle(1)}
          action={t.discardAction}
          isDangerous
          onConfirm={() => run('POST', `${path}/discard`, { reason })}
        >
          <p>{t.discardEffect(letter.reservationIds.length)}</p>
          <Input label={reasonLabel} value={reason} required onText={setReason} />
        </Confirm>
      )}
    </div>
  );
}
