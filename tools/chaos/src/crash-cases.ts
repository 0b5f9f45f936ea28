import { crashPoints, type CrashPoint, type CrashPointRow } from '@floodgate/platform';

import type { AppName } from '@floodgate/local-platform/supervisor/services.js';

/**
 * How a process is made to reach a crash point. `buyers`: normal traffic is sufficient. `redis`: Redis loses its data and is
 * loaded again. `unconfirmed`: seckill dies before it has published a reservation. `forgotten`: the broker loses reservations, so
 * Postgres does not have them after a minute. `withdrawal`: an operator withdraws a sale.
 */
export type CrashCase = 'buyers' | 'redis' | 'unconfirmed' | 'forgotten' | 'withdrawal';

const special: Partial<Record<CrashPoint, CrashCase>> = {
  'rebuild.after-begin': 'redis',
  'rebuild.after-fill': 'redis',
  'rebuild.after-open': 'redis',
  'rebuild.before-commit': 'redis',
  'rebuild.after-commit': 'redis',
  'relay.before-publish': 'unconfirmed',
  'relay.after-publish': 'unconfirmed',
  'reap.after-publish': 'forgotten',
  'withdraw.before-commit': 'withdrawal',
  'withdraw.after-commit': 'withdrawal',
};

/** Crash points that processes reach seldom. So a process dies the first time that it reaches one. */
const seldom = /^(?:refund|reacquire|withdraw|rebuild|relay|reap|cancel|notice|payment)\./;

export const crashCaseOf = (point: CrashPoint): CrashCase => special[point] ?? 'buyers';
export const isSeldom = (point: CrashPoint): boolean => seldom.test(point);
/** All crash points, without those that have their own tests. */
export const allCrashPoints = Object.entries<CrashPointRow>(crashPoints).flatMap(([point, { hitBy }]) =>
  hitBy === undefined ? [point as CrashPoint] : [],
);

/** The services that can die at this crash point. If every service can reach it, only those that reach it often. */
export function passersOf(point: CrashPoint): readonly AppName[] {
  const { service }: CrashPointRow = crashPoints[point];
  if (service !== 'any') return [service];
  return point.startsWith('outbox.') ? ['order'] : ['order', 'seckill'];
}

/** Number of crash points that need a withdrawn sale. Each needs its own sale. */
export const withdrawalsMax = allCrashPoints.filter((point) => crashCaseOf(point) === 'withdrawal').length;
