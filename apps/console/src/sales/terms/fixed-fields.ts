import type { Schemas } from '@floodgate/client';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { formFields, type FieldName, type FormValues } from './terms.js';

/** What the forms must not offer, because the API would refuse it. */
export interface Fixed {
  /** An approved sale keeps its audience, which can only grow. */
  isApproved: boolean;
  /** The API's names of the fields whose change waits for a second person. */
  consent: readonly string[];
  field: (name: FieldName) => boolean;
  /** By the name of its column. With `skuId`, no product can be added or removed. */
  item: (name: string) => boolean;
}

export const nothingFixed: Fixed = { isApproved: false, consent: [], field: () => false, item: () => false };
export const FixedContext = createContext(nothingFixed);
export const useFixed = (): Fixed => useContext(FixedContext);

const termsOf = <Name extends FieldName>(name: Name, value: FormValues[Name]): string[] =>
  Object.keys(formFields[name].send(value, {}));

/** The fixed fields of an approved sale. */
export const fixedBy = ({ refused, consent }: Schemas['ChangeRules'], sale: Schemas['Sale']): Fixed => ({
  isApproved: true,
  consent,
  field: (name) => termsOf(name, formFields[name].read(sale)).some((term) => refused.includes(term)),
  item: (name) => refused.includes(`items.${name === 'variantLimit' ? 'perAccount' : name}`),
});
