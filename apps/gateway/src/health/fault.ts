import type { BuyerHealth, HealthCauseCode, HealthStageName } from '@floodgate/contracts';
import type { Service } from './readings.js';

/** What buyers do, and whether staff can log in by email. */
export type Step = keyof BuyerHealth | 'login';
export type Effects = Partial<Record<Step, 'unknown' | 'degraded' | 'down'>>;

/** Something that one set of readings shows to be wrong. It becomes a cause if it lasts, and no other fault explains it. */
export interface Fault {
  code: HealthCauseCode;
  stage: HealthStageName;
  state: 'degraded' | 'down';
  effects: Effects;
  subject?: string;
  count?: number;
  /** The service in which it occurs. */
  service?: Service;
  /** Set if only these sales are affected. */
  saleIds?: string[];
  /** How long it has lasted, if its source knows. Otherwise it has to show in several readings in a row. */
  seconds?: number;
  /** How old its evidence is, if that outlives the fault. */
  secondsAgo?: number;
  /** The faults of which it would be a consequence, by {@link namesOf}. */
  explainedBy?: readonly string[];
}

export const namesOf = ({ code, service, subject }: Fault): string[] => [
  code,
  `${code} ${service}`,
  `${code} ${subject}`,
];

export const brokerFaults = ['broker-down', 'broker-memory-alarm', 'broker-disk-alarm'] as const;
export const redisFaults = ['redis-down', 'redis-full', 'redis-read-only'] as const;

/** Whom each service's work waits for. */
const needs: Record<Service, readonly Service[]> = {
  promotion: ['promotion', 'order', 'seckill'],
  seckill: ['seckill', 'order'],
  order: ['order', 'promotion', 'seckill'],
  fulfilment: ['fulfilment', 'order', 'promotion'],
  notification: ['notification', 'order', 'promotion'],
};

/** The faults that can hold up a service's work. */
export const holdUpsOf = (service: Service): string[] => [
  ...brokerFaults,
  'postgres-down',
  ...(needs[service].includes('seckill') ? redisFaults : []),
  ...needs[service].flatMap((one) => [`service-down ${one}`, `consumer-frozen ${one}`, `table-locked ${one}`]),
];

/**
 * What stops without each service, as in the outage table of docs/operate/operations.md. Joining a queue still works without
 * seckill, but puzzles and direct reservations don't.
 */
export const withoutService: Record<Service, { stage: HealthStageName; effects: Effects }> = {
  promotion: { stage: 'gateway', effects: { login: 'down' } },
  seckill: { stage: 'redis', effects: { join: 'degraded', order: 'down' } },
  order: { stage: 'order', effects: { join: 'down', order: 'down', pay: 'down', email: 'down' } },
  fulfilment: { stage: 'order', effects: {} },
  notification: { stage: 'email', effects: { email: 'down', login: 'down' } },
};

/** The same steps, affected less. */
export const eased = (effects: Effects, state: 'unknown' | 'degraded'): Effects =>
  Object.fromEntries(Object.keys(effects).map((step) => [step, state]));

export const effectsWithout = (services: readonly Service[]): Effects =>
  // Seckill comes first, so that the order service's worse effect on joining replaces its own.
  Object.assign(
    {},
    ...services.toSorted((a, b) => b.localeCompare(a)).map((one) => withoutService[one].effects),
  ) as Effects;
