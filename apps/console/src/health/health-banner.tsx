import type { JSX } from 'preact';
import { Icon } from '../frame/icon.js';
import { addressOf } from '../frame/place.js';
import { CauseText, Runbook } from './cause-text.js';
import { effectsOf } from './health.js';
import { useHealthTexts } from './health-texts.js';
import { useHealth } from './use-health.js';

/** The pipeline page has the rest. */
const causesMax = 3;

/** Says on every page what buyers can't do. The gateway sends the causes only to operators. */
export function HealthBanner({ hasLink }: { hasLink: boolean }): JSX.Element | null {
  const t = useHealthTexts();
  const health = useHealth();
  if (!health || health.state === 'ok') return null;
  const effects = effectsOf(health.buyers);
  return (
    <div class="health-banner no-print" data-state={health.state} role="status">
      <Icon name={health.state} />
      <div>
        <strong>
          {effects.length === 0 && t.states[health.state]}
          {effects.map(({ step, state }) => (
            <span key={step} data-answer={step}>
              {t.effects[step][state]}
            </span>
          ))}
        </strong>
        {health.causes?.slice(0, causesMax).map((cause) => (
          <p key={`${cause.code} ${cause.subject}`} data-cause={cause.code}>
            <CauseText cause={cause} /> <Runbook cause={cause} />
          </p>
        ))}
      </div>
      {hasLink && (
        <a class="button" href={addressOf('pipeline')}>
          {t.open}
        </a>
      )}
    </div>
  );
}
