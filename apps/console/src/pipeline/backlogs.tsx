import { formatCount } from '@floodgate/client';
import type { JSX } from 'preact';
import { useHealth } from '../health/use-health.js';
import { List } from '../parts/list.js';
import { useSectionTexts } from '../sections/sections-texts.js';
import { usePipelineTexts } from './pipeline-texts.js';
import { figure } from './stages.js';

/** The outboxes, queues, sales and providers that make up the stages' backlogs, longest wait first. */
export function Backlogs(): JSX.Element | null {
  const t = usePipelineTexts();
  const { duration } = useSectionTexts();
  const rows = (useHealth()?.stages ?? [])
    .flatMap(({ name, parts }) => parts.map((part, at) => ({ ...part, stage: name, id: `${name} ${at}` })))
    .toSorted((a, b) => (b.ageSeconds ?? 0) - (a.ageSeconds ?? 0));
  if (rows.length === 0) return null;
  return (
    <section class="backlogs">
      <h2>{t.parts}</h2>
      <List
        title={t.parts}
        rows={rows}
        idOf={({ id }) => id}
        columns={[
          {
            title: t.part,
            show: ({ kind, name }) => (
              <span class="queue-name">
                <span dir="auto">{name}</span>
                <small>{t.kinds[kind]}</small>
              </span>
            ),
          },
          { title: t.stage, show: ({ stage }) => t.stages[stage].name },
          { title: t.backlog, show: ({ backlog }) => figure(backlog, formatCount), isNumber: true },
          { title: t.oldest, show: ({ ageSeconds }) => figure(ageSeconds, duration), isNumber: true },
        ]}
      />
    </section>
  );
}
