import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { Icon } from '../frame/icon.js';
import { addressOf } from '../frame/place.js';
import { CauseError, CauseText, Runbook } from '../health/cause-text.js';
import { steps, unknownHealth, type Health } from '../health/health.js';
import { useHealthTexts } from '../health/health-texts.js';
import { useHealth } from '../health/use-health.js';
import { timeText, useLanguage } from '../parts/values.js';
import { usePipelineTexts } from './pipeline-texts.js';
import { Stages } from './stages.js';

/** Answers what buyers can do, why not, and where work is piling up. */
export function Pipeline(): JSX.Element {
  const t = usePipelineTexts();
  const loaded = useHealth();
  const health = loaded ?? unknownHealth;
  const isLive = health !== unknownHealth;
  return (
    <section class="pipeline" data-state={health.state} aria-labelledby="pipeline-title">
      <div class="head">
        <h1 id="pipeline-title">{t.title}</h1>
        <p class={isLive ? 'measured is-live' : 'measured'}>
          {isLive ? t.measured(clockTime(health.at)) : loaded ? t.notLive : t.checking}
        </p>
      </div>
      <dl class="buyer-answers">
        {steps.map((step) => (
          <div key={step} data-answer={step} data-state={health.buyers[step]}>
            <dt>{t.questions[step]}</dt>
            <dd>
              <Icon name={health.buyers[step]} />
              {t.answers[health.buyers[step]]}
            </dd>
          </div>
        ))}
      </dl>
      <div class="findings" role="status">
        {health.causes?.map((cause) => (
          <Cause key={`${cause.code} ${cause.subject}`} cause={cause} />
        ))}
        {loaded && !health.causes?.length && <Summary health={health} />}
      </div>
      {(!isLive || health.stages) && <Stages health={health} />}
    </section>
  );
}

const clock = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' });
const clockTime = (iso: string): string => clock.format(new Date(iso));
const dayMs = 86_400_000;

function Cause({ cause }: { cause: Schemas['HealthCause'] }): JSX.Element {
  const t = usePipelineTexts();
  const language = useLanguage();
  const isToday = Date.now() - Date.parse(cause.since) < dayMs;
  const since = isToday ? clockTime(cause.since) : timeText(cause.since, language);
  return (
    <div class="finding" data-cause={cause.code} data-state={cause.state}>
      <Icon name={cause.state} />
      <div>
        <h2>
          <CauseText cause={cause} />
        </h2>
        <CauseError cause={cause} />
        <p class="finding-facts">
          <span>{t.since(since)}</span>
          <Runbook cause={cause} />
          {cause.code === 'dead-letters' && <a href={addressOf('pipeline', [], { show: 'failed' })}>{t.toFailed}</a>}
        </p>
        {cause.sales.length > 0 && (
          <p class="finding-facts">
            <span>{t.heldUp}</span>
            {cause.sales.map(({ id, title }) => (
              <a key={id} href={addressOf('sales', [id])} dir="auto">
                {title}
              </a>
            ))}
          </p>
        )}
      </div>
    </div>
  );
}

/** Takes the place of the causes while there are none. */
function Summary({ health }: { health: Health }): JSX.Element {
  const { notes } = usePipelineTexts();
  const { states } = useHealthTexts();
  const { state } = health;
  const note = health === unknownHealth ? notes.lost : (state === 'unknown' || state === 'recovering') && notes[state];
  return (
    <div class="finding" data-state={state}>
      <Icon name={state} />
      <div>
        <h2>{states[state]}</h2>
        {note && <p class="finding-facts">{note}</p>}
      </div>
    </div>
  );
}
