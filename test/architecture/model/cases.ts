import { explore, type Exploration } from './explore.js';
import {
  paymentGuards,
  paymentWorlds,
  reservationGuards,
  reservationWorlds,
  timesGuards,
  timesWorld,
} from './guards.js';
import { paymentModel, type PaymentGuard } from './payment-model.js';
import { reservationModel } from './reservation-model.js';
import type { Guard } from './reservation-state.js';
import { timesModel, type TimesGuard } from './times-model.js';

/** A model with all its guards, in which no promise may break. */
export interface WorldCase {
  readonly world: string;
  /** Its faults and choices. */
  readonly what: string;
  readonly small: () => Exploration;
  readonly large: () => Exploration;
}

/** A small model without one guard, in which a promise must break. */
export interface GuardCase {
  readonly guard: string;
  readonly world: string;
  readonly breaks: string;
  readonly explored: () => Exploration;
}

const statesMax = 12_000_000;

export const worldCases: readonly WorldCase[] = [
  ...Object.entries(reservationWorlds).map(([world, { what, small, large }]) => ({
    world,
    what,
    small: once(() => explore(reservationModel(small))),
    large: () => explore(reservationModel(large), statesMax),
  })),
  ...Object.entries(paymentWorlds).map(([name, { what, small, large }]) => ({
    world: `payment, ${name}`,
    what,
    small: once(() => explore(paymentModel(small))),
    large: () => explore(paymentModel(large)),
  })),
  {
    world: 'changed times',
    what: timesWorld.what,
    small: once(() => explore(timesModel(timesWorld.small))),
    large: () => explore(timesModel(timesWorld.large)),
  },
];

export const guardCases: readonly GuardCase[] = [
  ...Object.entries(reservationGuards).map(([guard, { world, breaks }]) => ({
    guard,
    world,
    breaks,
    explored: once(() => explore(reservationModel(reservationWorlds[world].small, guard as Guard))),
  })),
  ...Object.entries(paymentGuards).map(([guard, { world, breaks }]) => ({
    guard,
    world: `payment, ${world}`,
    breaks,
    explored: once(() => explore(paymentModel(paymentWorlds[world].small, guard as PaymentGuard))),
  })),
  ...Object.entries(timesGuards).map(([guard, breaks]) => ({
    guard,
    world: 'changed times',
    breaks,
    explored: once(() => explore(timesModel(timesWorld.small, guard as TimesGuard))),
  })),
];

/** The drill checks each result, and then the page that is made of the same results. */
function once(compute: () => Exploration): () => Exploration {
  let result: Exploration | undefined;
  return () => (result ??= compute());
}
