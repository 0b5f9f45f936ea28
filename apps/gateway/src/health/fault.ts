import type { HealthCauseCode, HealthStageName, HealthStep } from '@floodgate/contracts';
import type { Service } from './readings.js';

/** Something that one set of readings shows to be wrong. */
export interface Observation {
  state: 'degraded' | 'down';
  /** The error that was seen, in the words of whoever raised it. */
  error?: string | null;
  /** Set if only these sales are affected. */
  saleIds?: string[] | undefined;
  /** How long it has lasted, if its source knows. Otherwise it has to show in several readings in a row. */
  seconds?: number;
  /** How old its evidence is, if that outlives the trouble. */
  secondsAgo?: number;
  /** Too weak to raise an alarm, but strong enough to sustain one. */
  isFaint?: boolean;
  /** The faults of which it would be a consequence, by {@link namesOf}. */
  explainedBy?: readonly string[];
}

/** Harm to buyers. Symptoms alone decide the four answers. */
export interface Symptom extends Observation {
  step: HealthStep;
  /** Tells the symptoms of one step apart. */
  source: string;
}

/** A possible explanation of symptoms. It is named as a cause if it lasts, and no other fault explains it. */
export interface Fault extends Observation {
  code: HealthCauseCode;
  stage: HealthStageName;
  /** Set if the fault only shows at this stage, which may itself be healthy. */
  sparesStage?: boolean;
  subject?: string;
  count?: number;
  /** The service in which it occurs. */
  service?: Service;
}

/** What a part of the readings shows. */
export interface Findings {
  symptoms: Symptom[];
  faults: Fault[];
}

export const namesOf = ({ code, service, subject }: Fault): string[] => [
  code,
  `${code} ${service}`,
  `${code} ${subject}`,
];

export const explains = (fault: Fault, { explainedBy = [] }: Observation): boolean =>
  namesOf(fault).some((name) => explainedBy.includes(name));

export const brokerFaults = ['broker-down', 'broker-memory-alarm', 'broker-disk-alarm'] as const;
export const redisFaults = ['redis-down', 'redis-full', 'redis-read-only'] as const;
export const postgresFaults = ['postgres-down', 'postgres-out-of-connections', 'postgres-rejects-writes'] as const;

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
  ...postgresFaults,
  ...(needs[service].includes('seckill') ? redisFaults : []),
  ...needs[service].flatMap((one) => [`service-down ${one}`, `consumer-frozen ${one}`, `table-locked ${one}`]),
];
