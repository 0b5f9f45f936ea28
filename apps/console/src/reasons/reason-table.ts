import type { Schemas } from '@floodgate/client';
import type { ParamsOf, Reason } from '@floodgate/contracts/reasons';

/** Writes values in the language of the page. */
export interface Formats {
  count: (count: number) => string;
  money: (money: Schemas['Money']) => string;
  time: (iso: string) => string;
  country: (code: string) => string;
  /** The label of a field of the API, or null if the console has none. */
  field: (name: string) => string | null;
  list: (items: readonly string[]) => string;
}

export type Pair = readonly [english: string, chinese: string];

/** The console's texts for one group of the API's reasons. A missing key, or a wrong parameter, does not compile. */
export type ReasonTable<Group extends Partial<Record<Reason, unknown>>> = {
  [R in keyof Group & Reason]: [ParamsOf<R>] extends [never] ? Pair : (params: ParamsOf<R>, f: Formats) => Pair;
};
