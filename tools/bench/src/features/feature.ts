import { requestOf, type InputOf, type OperationName } from '@floodgate/contracts/api';

import { openPage, type PageName } from './pages.js';
import type { Role, Shop } from './shop.js';

/** What a feature may cost at the large size. */
export interface Bound {
  /** Its CPU time, as a multiple of that at the usual size. */
  readonly growthMax?: number;
  readonly withinMs?: number;
}

/** For work that covers all of the data, which is ten times as much. */
export const linear: Bound = { growthMax: 12 };
/** For one order, entry or page of a list. */
export const constant: Bound = { growthMax: 2 };

/** The timed part of a feature. A command or a page reports its own CPU time. */
export type Action = () => Promise<{ readonly clientUs: number } | void>;

/** The test data of a suite, and the shop that owns it. */
export type Scene<Data> = Data & { readonly shop: Shop };

export interface Feature<Data> {
  /** The interface and the feature, such as `cli/sale-show`. */
  readonly name: string;
  readonly bound: Bound;
  /** A `read` is repeated, a `job` includes the work that it leaves to the services, and the others run `once`. */
  readonly timing: 'read' | 'job' | 'once';
  /** A version without this operation lacks the feature. */
  readonly needs?: OperationName;
  /** Runs before each measurement, and isn't timed. The sales that it opens are ended afterwards. */
  prepare(scene: Scene<Data>): Action | Promise<Action>;
}

/** Features that share their test data. */
export interface Suite<Data = object> {
  readonly name: string;
  /** What the sizes count. */
  readonly unit: string;
  readonly sizes: readonly [usual: number, large: number];
  /** A version without this operation lacks all of the features. */
  readonly needs?: OperationName;
  build(shop: Shop): Promise<Data>;
  readonly features: readonly Feature<Data>[];
}

export const fullName = (suite: Suite, feature: Feature<object>): string => `${suite.name}/${feature.name}`;

/** One call that changes nothing. */
export function read<Data, N extends OperationName>(
  role: Role,
  operation: N,
  bound: Bound,
  inputOf: (scene: Scene<Data>) => InputOf<N>,
  variant?: string,
): Feature<Data> {
  return {
    name: `api/${operation}${variant ? `-${variant}` : ''}`,
    bound,
    timing: 'read',
    needs: operation,
    prepare(scene) {
      const input = inputOf(scene) as { body?: object };
      const request = requestOf(operation, input as never);
      return async () => void (await scene.shop.fetch(role, request, input.body));
    },
  };
}

/** API calls that change something. `prepare` returns the timed part. */
export function job<Data>(
  name: string,
  bound: Bound,
  prepare: (scene: Scene<Data>) => (() => Promise<unknown>) | Promise<() => Promise<unknown>>,
  needs?: OperationName,
): Feature<Data> {
  return {
    name: `api/${name}`,
    bound,
    timing: 'job',
    needs,
    async prepare(scene) {
      const act = await prepare(scene);
      return async () => void (await act());
    },
  };
}

/** A `floodgate` command. */
export function cli<Data>(
  role: Role,
  command: string,
  bound: Bound,
  argumentsOf: (scene: Scene<Data>) => readonly string[] = () => [],
): Feature<Data> {
  return {
    name: `cli/${command.replaceAll(' ', '-')}`,
    bound,
    timing: 'once',
    prepare(scene) {
      const args = [...command.split(' '), ...argumentsOf(scene)];
      return () => scene.shop.runCommand(role, args);
    },
  };
}

/** A page, from an empty cache until it `shows` this text and has nothing left to load. */
export function page<Data>(
  name: PageName,
  bound: Bound,
  shows: string,
  pathOf: (scene: Scene<Data>) => string,
): Feature<Data> {
  return { name, bound, timing: 'once', prepare: (scene) => openPage(scene.shop, name, pathOf(scene), shows) };
}

/** Long enough for the services' periodic jobs to run. */
const idleMs = 5_000;

/** What the platform does by itself. */
export const idle = <Data>(bound: Bound): Feature<Data> => ({
  name: 'platform/idle-5-seconds',
  bound,
  timing: 'once',
  prepare: (scene) => () => scene.shop.stage.pauses.sleep(idleMs),
});
