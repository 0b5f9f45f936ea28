import { formatCount, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Icon } from '../frame/icon.js';
import type { Health } from '../health/health.js';
import { keysOf } from '../parts/keys-of.js';
import { useSectionTexts } from '../sections/sections-texts.js';
import { usePipelineTexts } from './pipeline-texts.js';
import { sparklineOf, sparklineSize, withSample, type Sample } from './sparkline.js';

type Stage = Schemas['HealthStage'];

/** The stages in the order that a purchase passes them, each with its icon on a 24 × 24 grid. */
const drawings: Record<Stage['name'], string> = {
  gateway: 'M5 20V11a7 7 0 0 1 14 0v9M3 20h18M9.5 20V11M14.5 20V11',
  redis: 'M13 3 5 13.5h6L10.5 21 19 10h-6z',
  rabbitmq: 'm12 4 8.5 4.5L12 13 3.5 8.5zM3.5 12.5 12 17l8.5-4.5M3.5 16.3l8.5 4.5 8.5-4.5',
  order: 'm4.5 8 7.5-4 7.5 4v8L12 20l-7.5-4zM4.5 8l7.5 4 7.5-4M12 12v8',
  postgres: 'M5 6.5c0-4 14-4 14 0s-14 4-14 0v11c0 4 14 4 14 0v-11M5 12c0 4 14 4 14 0',
  provider: 'M3.5 6h17v12h-17zM3.5 10h17M7 14.5h3',
  email: 'M4 6h16v12H4zM4 7l8 6 8-6',
};

const unmeasured = { state: 'unknown', perSecond: null, backlog: null, ageSeconds: null } as const;

/** The rate, backlog and age at each stage. The rates' history lasts only as long as the page is open. */
export function Stages({ health }: { health: Health }): JSX.Element {
  const t = usePipelineTexts();
  const [samples, setSamples] = useState<readonly Sample[]>([]);
  useEffect(() => setSamples((earlier) => withSample(earlier, health)), [health.at]);
  return (
    <ol class="stages" aria-label={t.stagesTitle}>
      {keysOf(drawings).map((name) => (
        <StageCard
          key={name}
          stage={health.stages?.find((stage) => stage.name === name) ?? { name, ...unmeasured }}
          samples={samples}
        />
      ))}
    </ol>
  );
}

function StageCard({ stage, samples }: { stage: Omit<Stage, 'parts'>; samples: readonly Sample[] }): JSX.Element {
  const t = usePipelineTexts();
  const { duration } = useSectionTexts();
  const { name, state, perSecond, backlog, ageSeconds } = stage;
  const words = t.stages[name];
  const { line, area } = sparklineOf(samples, name);
  return (
    <li data-stage={name} data-state={state} class={perSecond ? 'is-flowing' : undefined}>
      <svg class="icon stage-icon" viewBox="0 0 24 24" aria-hidden="true">
        <path d={drawings[name]} />
      </svg>
      <div class="stage-card">
        <div class="stage-name">
          <h2>{words.name}</h2>
          <p>
            <Icon name={state} />
            {t.states[state]}
          </p>
        </div>
        <p class="stage-rate">
          <b>{figure(perSecond, rateText)}</b> <small>{words.unit}</small>
        </p>
        <svg class="sparkline" viewBox={`0 0 ${sparklineSize.join(' ')}`} preserveAspectRatio="none" aria-hidden="true">
          <path d={area} />
          <path d={line} />
        </svg>
        <dl title={words.backlog}>
          <dt>{t.backlog}</dt>
          <dd class={backlog ? 'is-waiting' : undefined}>{figure(backlog, formatCount)}</dd>
          <dt>{t.oldest}</dt>
          <dd class={ageSeconds ? 'is-waiting' : undefined}>{figure(ageSeconds, duration)}</dd>
        </dl>
      </div>
    </li>
  );
}

const rateText = (rate: number): string => (rate > 0 && rate < 9.95 ? rate.toFixed(1) : formatCount(Math.round(rate)));

/** A figure that can't be measured must not read as zero. */
export const figure = (value: number | null, format: (value: number) => string): JSX.Element | string =>
  value === null ? <Unmeasured /> : format(value);

function Unmeasured(): JSX.Element {
  return (
    <span class="unmeasured" role="img" aria-label={usePipelineTexts().unmeasured}>
      ?
    </span>
  );
}
