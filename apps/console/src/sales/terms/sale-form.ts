import { isRaffle } from '@floodgate/client';
import { keysOf } from '../../parts/keys-of.js';
import type { FormFault, Sale, Terms } from './form-field.js';
import { formFields, type FieldName, type FormValues } from './terms.js';

export type FormFaults = Partial<Record<FieldName, FormFault>>;

export const fieldNames = keysOf(formFields);

/** Whether sales of this mode have the field. */
export const isIn = (mode: Sale['mode'], name: FieldName): boolean => (formFields[name].only?.mode ?? mode) === mode;

const formWith = (valueOf: (name: FieldName) => FormValues[FieldName]): FormValues =>
  Object.fromEntries(fieldNames.map((name) => [name, valueOf(name)])) as FormValues;

const faultOf = <Name extends FieldName>(name: Name, value: FormValues[Name]) => formFields[name].fault?.(value);

function sentBy<Name extends FieldName>(
  name: Name,
  typed: FormValues[Name],
  mode: Sale['mode'],
  before: Partial<Terms>,
): Partial<Terms> {
  const { only, send } = formFields[name];
  const value = isIn(mode, name) ? typed : only?.otherwise;
  return value === undefined ? {} : send(value, before);
}

export const emptyForm = formWith((name) => formFields[name].empty);

/** The form with the currency of its products. A form that an earlier release has kept gets the fields that it lacks. */
export function inCurrency(kept: Partial<FormValues>, currency: string | null): FormValues {
  const form = { ...emptyForm, ...kept };
  return { ...form, shipping: { ...form.shipping, currency: currency ?? '' } };
}

/** The form of an existing sale. */
export const formOf = (sale: Sale): FormValues =>
  formWith((name) => (isIn(sale.mode, name) ? formFields[name].read(sale) : formFields[name].empty));

/** What is missing or cannot be. @param openedBefore whether the sale has opened, so that its opening may be over */
export function formFaults(values: FormValues, nowMs: number, openedBefore = false): FormFaults {
  const faults: FormFaults = {};
  for (const name of fieldNames) {
    const fault = isIn(values.mode, name) && faultOf(name, values[name]);
    if (fault) faults[name] = fault;
  }
  if (faults.opensAt || faults.entriesCloseAt || faults.closesAt) return faults;
  const [opens, closes] = [new Date(values.opensAt).getTime(), new Date(values.closesAt).getTime()];
  const draws = isRaffle(values) ? new Date(values.entriesCloseAt).getTime() : null;
  if (draws !== null && draws <= opens) faults.entriesCloseAt = 'entries-before-opening';
  else if (draws !== null && closes <= draws) faults.closesAt = 'before-draw';
  else if (closes <= opens) faults.closesAt = 'before-opening';
  else if (closes <= nowMs) faults.closesAt = 'past';
  else if (opens <= nowMs && !openedBefore) faults.opensAt = 'past';
  return faults;
}

/** The fields that the API gets. `values` has no faults. */
export function fieldsOf(values: FormValues): Terms {
  return fieldNames.reduce(
    (sent, name) => ({ ...sent, ...sentBy(name, values[name], values.mode, sent) }),
    {},
  ) as Terms;
}

/** The fields that somebody has changed. The others are not sent, so they keep what another person has changed meanwhile. */
export function changedFields(before: FormValues, after: FormValues): Partial<Terms> {
  const [old, now] = [fieldsOf(before), fieldsOf(after)];
  const changed = keysOf(now).filter((term) => JSON.stringify(old[term]) !== JSON.stringify(now[term]));
  return Object.fromEntries(changed.map((term) => [term, now[term]]));
}
