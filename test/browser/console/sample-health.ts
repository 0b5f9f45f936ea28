import type { Health, HealthCause, HealthStage, HealthStageName } from '@floodgate/contracts';
import { inMinutes } from './scene.js';

export const working = { join: 'ok', order: 'ok', pay: 'ok', email: 'ok' } as const;

/** A fresh verdict for each request. Without changes, it is the healthy one that a merchant gets. */
export const healthOf =
  (changes: Partial<Health> = {}) =>
  (): Health => ({ at: inMinutes(0), state: 'ok', buyers: working, ...changes });

const rates = { gateway: 2_140, redis: 5_312, rabbitmq: 918, order: 301.4, postgres: 644, provider: 87, email: 4.2 };

/** The stages of a busy sale. */
export const stagesOf = (changes: Partial<Record<HealthStageName, Partial<HealthStage>>> = {}): HealthStage[] =>
  (Object.keys(rates) as HealthStageName[]).map((name) => ({
    name,
    state: 'ok',
    perSecond: rates[name],
    backlog: 0,
    ageSeconds: 0,
    parts: [],
    ...changes[name],
  }));

export const causeOf = (cause: Pick<HealthCause, 'code' | 'stage' | 'text'> & Partial<HealthCause>): HealthCause => ({
  state: 'down',
  subject: null,
  count: null,
  error: null,
  sales: [],
  since: inMinutes(-2),
  runbook: 'docs/runbooks/service-down.md',
  runbookUrl: null,
  ...cause,
});
