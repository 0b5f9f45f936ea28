import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import type { PageProps } from '../frame/page.js';
import { ErrorMessage } from '../parts/error-message.js';
import { useProgress } from '../sections/progress.js';
import { useQueueTexts } from './queues-texts.js';

type Run = Schemas['DeadLetterRun'];

/** How far a replay or a discard is. The address has its id, so a colleague can follow it too. */
export function RunPage({ place }: PageProps): JSX.Element {
  const t = useQueueTexts();
  const id = place.parts[1] ?? '';
  const { value: run, error, reload } = useProgress('getDeadLetterRun', { path: { id } }, 1_000);
  const state = run && stateOf(run);
  return (
    <>
      <a class="back" href={place.link([], { queue: null, error: null })}>
        {t.back}
      </a>
      <ErrorMessage error={error} onRetry={reload} />
      {run && state && (
        <>
          <h1>{t.runTitle[run.action]}</h1>
          <section class="card run">
            <p class="quoted">{run.error}</p>
            <p class="count">{t.runProgress(run.done, run.letters)}</p>
            <progress max={run.letters} value={run.done} aria-label={t.runTitle[run.action]} />
            <p class={`state ${state}`} role="status">
              {state === 'failed' ? t.runStates.failed(run.failed) : t.runStates[state]}
            </p>
            {run.problem && <p class="quoted">{run.problem}</p>}
          </section>
          {run.state === 'stopped' && (
            <a class="button" href={place.link(['group'], { queue: run.queue, error: run.error })}>
              {t.runGroup}
            </a>
          )}
        </>
      )}
    </>
  );
}

function stateOf({ state, failed }: Run): 'running' | 'done' | 'failed' | 'silent' {
  if (state !== 'stopped') return state;
  return failed > 0 ? 'failed' : 'silent';
}
