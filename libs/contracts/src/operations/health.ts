import type { Schema } from '../views/schema.js';

export type Health = Schema<'Health'>;
export type HealthState = Schema<'HealthState'>;
export type BuyerHealth = Schema<'BuyerHealth'>;
export type SaleHealth = Schema<'SaleHealth'>;
export type HealthStage = Schema<'HealthStage'>;
export type HealthStageName = Schema<'HealthStageName'>;
export type HealthCause = Schema<'HealthCause'>;
export type HealthCauseCode = HealthCause['code'];

/** In rising severity. A state's index is its value in the metrics. */
export const healthStates = ['ok', 'recovering', 'unknown', 'degraded', 'down'] as const satisfies HealthState[];
export const buyerSteps = ['join', 'order', 'pay', 'email'] as const satisfies (keyof BuyerHealth)[];
export const healthStages = [
  'gateway',
  'redis',
  'rabbitmq',
  'order',
  'postgres',
  'provider',
  'email',
] as const satisfies HealthStageName[];

export const worstState = (states: readonly (HealthState | undefined)[]): HealthState =>
  healthStates.findLast((state) => states.includes(state)) ?? 'ok';
