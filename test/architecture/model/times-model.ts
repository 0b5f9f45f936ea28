import type { Model, Step } from './explore.js';

export type TimesGuard =
  | 'every message has the times'
  | 'older versions are ignored'
  | 'Redis follows the list of lanes';

export type BrokenTimesPromise = 'old times come back' | 'Redis has old times' | 'the order service has old times';

/** A version of a sale. `moves`: how often its times were changed until then; null if a message does not say it. */
interface Version<Moves = number> {
  readonly version: number;
  readonly moves: Moves;
}

type Message = Version<number | null>;

/** What may still happen. */
type Left = Readonly<Record<'moves' | 'pauses' | 'redisEmptied' | 'lateLoads', number>>;

/** One sale in promotion, in the order service and in Redis, with the messages between them. */
export interface MovedSale {
  readonly sale: Version;
  readonly copy: Version;
  /** Null if Redis has lost the sale. */
  readonly redis: Version | null;
  /** The most changes that Redis has known since it got the sale. */
  readonly seen: number;
  /** Messages on their way, in any order. */
  readonly toOrder: readonly Message[];
  readonly toRedis: readonly Message[];
  readonly left: Left;
}

/** How changed times reach Redis, while the sale is also paused, loaded again or lost. */
export function timesModel(left: Left, without: TimesGuard | null = null): Model<MovedSale> {
  const has = (guard: TimesGuard): boolean => guard !== without;
  const first = { version: 1, moves: 0 };
  const newest = (known: Version, { version, moves }: Message): Version =>
    version > known.version || !has('older versions are ignored') ? { version, moves: moves ?? known.moves } : known;
  const toRedis = (state: MovedSale, message: Message): MovedSale => {
    const redis = newest(state.redis ?? first, message);
    return { ...state, redis, seen: Math.max(state.seen, redis.moves) };
  };
  return {
    start: { sale: first, copy: first, redis: first, seen: 0, toOrder: [], toRedis: [], left },
    keyOf: ({ toOrder, toRedis: others, ...rest }) =>
      JSON.stringify([rest, ...[toOrder, others].map((messages) => messages.map((one) => JSON.stringify(one)).sort())]),
    broken,
    steps: (state) => [
      ...changes(state, has),
      ...state.toOrder.map((message, at) => ({
        name: `order service gets version ${message.version}`,
        to: { ...state, toOrder: state.toOrder.toSpliced(at, 1), copy: newest(state.copy, message) },
      })),
      ...state.toRedis.map((message, at) => {
        const rest = { ...state, toRedis: state.toRedis.toSpliced(at, 1) };
        // Without the sale in Redis, the message is dropped: the next load brings the times.
        return { name: `Redis gets version ${message.version}`, to: state.redis ? toRedis(rest, message) : rest };
      }),
      ...(state.redis && state.copy.version > state.redis.version && has('Redis follows the list of lanes')
        ? [{ name: 'Redis gets the listed version', to: toRedis(state, state.copy) }]
        : []),
      ...(state.redis ? [] : [{ name: 'load', to: { ...state, redis: state.copy, seen: state.copy.moves } }]),
      ...(state.redis && state.left.lateLoads > 0
        ? [{ name: 'a late load arrives', kind: 'may' as const, to: toRedis(spend(state, 'lateLoads'), first) }]
        : []),
    ],
  };
}

function broken({ sale, copy, redis, seen }: MovedSale, settled: boolean): BrokenTimesPromise | null {
  if (redis && redis.moves < seen) return 'old times come back';
  if (!settled) return null;
  if (copy.moves !== sale.moves) return 'the order service has old times';
  return redis?.moves === sale.moves ? null : 'Redis has old times';
}

function changes(state: MovedSale, has: (guard: TimesGuard) => boolean): Step<MovedSale>[] {
  const { sale, left } = state;
  const steps: Step<MovedSale>[] = [];
  const announce = (after: MovedSale, moves: number, reported: number | null): MovedSale => {
    const version = sale.version + 1;
    const message = { version, moves: reported };
    return {
      ...after,
      sale: { version, moves },
      toOrder: [...state.toOrder, message],
      toRedis: [...state.toRedis, message],
    };
  };
  if (left.moves > 0)
    steps.push({
      name: 'merchant changes the closing time',
      kind: 'may',
      to: announce(spend(state, 'moves'), sale.moves + 1, sale.moves + 1),
    });
  if (left.pauses > 0)
    steps.push({
      name: 'operator pauses the sale',
      kind: 'may',
      to: announce(spend(state, 'pauses'), sale.moves, has('every message has the times') ? sale.moves : null),
    });
  if (left.redisEmptied > 0 && state.redis)
    steps.push({
      name: 'Redis: loses all data',
      kind: 'may',
      to: { ...spend(state, 'redisEmptied'), redis: null, seen: 0 },
    });
  return steps;
}

const spend = (state: MovedSale, what: keyof Left): MovedSale => ({
  ...state,
  left: { ...state.left, [what]: state.left[what] - 1 },
});
