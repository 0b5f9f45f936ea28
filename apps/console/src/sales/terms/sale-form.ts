import { isRaffle } from '@floodgate/client';
import { keysOf } from '../../parts/keys-of.js';
import type { ItemTerms } from '../editor/assortment.js';
import type { FormFault, FormStep, Sale, SaleKind, Terms } from './form-field.js';
import { formFields, kindOf, type FieldName, type FormValues } from './terms.js';

export type FormFaults = Partial<Record<FieldName, FormFault>>;

export const fieldNames = keysOf(formFields);

/** Whether sales of this mode have the field. */
export const isIn = (mode: Sale['mode'], name: FieldName): boolean => (formFields[name].only?.mode ?? mode) === mode;

/** Whether sales of this mode and kind have the field. */
export const hasField = ({ mode, kind }: { mode: Sale['mode']; kind: SaleKind }, name: FieldName): boolean =>
  isIn(mode, name) && (formFields[name].kinds?.includes(kind) ?? true);

/** The step of the editor that shows a field. */
export const stepOf = (name: FieldName): FormStep => formFields[name].step ?? 'checkout';

export const faultsIn = (step: FormStep, faults: FormFaults): FormFaults =>
  Object.fromEntries(keysOf(faults).flatMap((name) => (stepOf(name) === step ? [[name, faults[name]]] : [])));

const formWith = (valueOf: (name: FieldName) => FormValues[FieldName]): FormValues =>
  Object.fromEntries(fieldNames.map((name) => [name, valueOf(name)])) as FormValues;

const faultOf = <Name extends FieldName>(name: Name, value: FormValues[Name]) => formFields[name].fault?.(value);

function sentBy<Name extends FieldName>(
  name: Name,
  value: FormValues[Name],
  values: FormValues,
  before: Partial<Terms>,
): Partial<Terms> {
  const { only, empty, send } = formFields[name];
  const typed = hasField(values, name) ? value : empty;
  const sent = isIn(values.mode, name) ? typed : only?.otherwise;
  return sent === undefined ? {} : send(sent, before);
}

export const emptyForm = formWith((name) => formFields[name].empty);

/** The form of an existing sale. */
export function formOf(sale: Sale): FormValues {
  const type = { mode: sale.mode, kind: kindOf(sale) };
  return formWith((name) => (hasField(type, name) ? formFields[name].read(sale) : formFields[name].empty));
}

const collectLaterMaxMs = 90 * 86_400_000;

/** What is missing or cannot be. @param openedBefore whether the sale has opened, so that its opening may be over */
export function formFaults(values: FormValues, nowMs: number, openedBefore = false): FormFaults {
  const faults: FormFaults = {};
  for (const name of fieldNames) {
    const fault = hasField(values, name) && faultOf(name, values[name]);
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
  const collects = values.kind === 'pickup' ? new Date(values.collectBy).getTime() : NaN;
  if (collects <= (draws ?? opens)) faults.collectBy = 'before-orders';
  else if (collects > closes + collectLaterMaxMs) faults.collectBy = 'long-after-closing';
  return faults;
}

/** The fields that the API gets. `values` has no faults. */
export function fieldsOf(values: FormValues): Terms {
  return fieldNames.reduce((sent, name) => ({ ...sent, ...sentBy(name, values[name], values, sent) }), {}) as Terms;
}

/** What the form says about each item. */
export function itemTermsOf({ kind, deliveryNote, pickupPlace }: FormValues): ItemTerms {
  const note = { goods: deliveryNote, pickup: pickupPlace, voucher: '', mixed: '' }[kind].trim();
  return { kind: kind === 'voucher' ? 'voucher' : 'goods', ...(note && { deliveryNote: note }) };
}

/** The fields that somebody has changed. The others are not sent, so they keep what another person has changed meanwhile. */
export function changedFields(before: FormValues, after: FormValues): Partial<Terms> {
  const [old, now] = [fieldsOf(before), fieldsOf(after)];
  const changed = keysOf(now).filter((term) => JSON.stringify(old[term]) !== JSON.stringify(now[term]));
  return Object.fromEntries(changed.map((term) => [term, now[term]]));
}
