import { randomFrom } from '../../support/seeded-random.js';
import type { Moment } from './buyer.js';
import { disturbances, type DisturbanceName } from './disturbances.js';
import type { Loss } from './network.js';
import type { Setting } from './shop.js';

/** A disturbance comes right after the buyer has first done or seen this. Most can go wrong around the reservation. */
const moments = [
  'arrival',
  'size',
  'buy',
  'buy',
  'email',
  'login',
  'request',
  'opening',
  'reservation',
  'reservation',
  'address',
  'pay',
  'paid',
] as const;

/** All that a seed decides. The timing of the machine decides the rest. */
export interface Plan {
  readonly setting: Setting;
  /** What the network loses while the first page loads. */
  readonly firstLoss: Loss | null;
  /** `die` is a random whole number, for the details. */
  readonly disturbances: readonly { after: Moment; name: DisturbanceName; die: number }[];
  /** Whether a buyer who is in line before the opening locks the phone until after it. */
  readonly sleeps: boolean;
}

export function planOf(seed: number): Plan {
  const random = randomFrom(seed);
  const below = (count: number): number => Math.floor(random() * count);
  const oneOf = <const T>(values: readonly T[]): T => values[below(values.length)]!;
  const names = Object.keys(disturbances) as DisturbanceName[];
  return {
    setting: {
      page: oneOf(['storefront', 'storefront', 'element']),
      isFirstCome: seed % 4 === 2,
      arrival: oneOf(['open sale', 'open sale', 'before the opening', 'before the opening', 'running line']),
      storage: below(6) > 0 ? 'usual' : oneOf(['full', 'blocked']),
      query: oneOf(['', '', '', '?utm_campaign=drop|shoes']),
      login: oneOf(['code', 'link', 'earlier', 'earlier']),
      logsInFirst: below(2) === 0,
      taps: oneOf([1, 1, 2]),
    },
    firstLoss: below(3) > 0 ? null : { of: oneOf(['script', 'read']), how: 'request lost', skips: below(4) },
    disturbances: Array.from({ length: 4 + below(4) }, () => ({
      after: oneOf(moments),
      name: oneOf(names),
      die: below(3_600),
    })),
    sleeps: seed % 2 === 1,
  };
}
