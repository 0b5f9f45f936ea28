import type { Schemas } from '@floodgate/client';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { formFields, type FieldName } from './terms.js';

/** What the forms must not offer, because the API would refuse it. */
export interface Fixed {
  /** An approved sale keeps its audience, which can only grow. */
  isApproved: boolean;
  /** The API's names of the fields whose change waits for a second person. */
  consent: readonly string[];
  field: (name: FieldName) => boolean;
  /** By the API's name. With `skuId`, no product can be added or removed. */
  item: (name: string) => boolean;
}

export const nothingFixed: Fixed = { isApproved: false, consent: [], field: () => false, item: () => false };
export const FixedContext = createContext(nothingFixed);
export const useFixed = (): Fixed => useContext(FixedContext);

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- It tells the compiler that `read` and `send` are of one field.
const termsOf = <Name extends FieldName>(name: Name, sale: Schemas['Sale']): string[] =>
  Object.keys(formFields[name].send(formFields[name].read(sale), {}));

/** The fixed fields of an approved sale. */
export const fixedBy = ({ refused, consent }: Schemas['ChangeRules'], sale: Schemas['Sale']): Fixed => ({
  isApproved: true,
  consent,
  field: (name) => termsOf(name, sale).some((term) => refused.includes(term)),
  item: (name) => refused.includes(`items.${name}`),
});
