import type { Refusal } from '../http/refusal.js';
import type { BuyerLanguage } from '../texts/buyer-language.js';
import type { Recipient } from '../types.js';
import { purchaseTexts } from './purchase-texts.js';
import type { ActionInput, PurchaseState } from './types.js';

/** An input that the current action needs. */
export interface PurchaseField {
  /** The input's `name`, by which `formInput` finds it. */
  name: keyof Recipient | 'code';
  label: string;
  /** The input's `autocomplete` attribute. */
  autoComplete: string;
  /** Why the gateway rejected this field's value. */
  error: string | null;
}

/** A recipient's fields in the order of the form, with their `autocomplete` attributes. */
const autoCompletes = {
  name: 'name',
  lines: 'street-address',
  city: 'address-level2',
  region: 'address-level1',
  postalCode: 'postal-code',
  country: 'country',
  mail: 'email',
  phone: 'tel',
} as const satisfies Record<keyof Recipient, string>;

const isField = (name: string): name is keyof Recipient => Object.hasOwn(autoCompletes, name);

/** Reads the `fields` of `describePurchase` from a form, for `act`. Blank fields are left out, because the gateway rejects them. */
export function formInput(form: { getAll(name: string): unknown[] }): ActionInput {
  const linesOf = (name: string): string[] =>
    form.getAll(name).flatMap((value) =>
      String(value)
        .split('\n')
        .flatMap((line) => line.trim() || []),
    );
  const recipient: Partial<Recipient> = {};
  for (const name of Object.keys(autoCompletes).filter(isField)) {
    const lines = linesOf(name);
    if (lines.length === 0) continue;
    if (name === 'lines') recipient.lines = lines;
    else recipient[name] = name === 'country' ? lines.join(' ').toUpperCase() : lines.join(' ');
  }
  // If the name is blank, the gateway reports it as missing.
  return { code: linesOf('code').join(' '), recipient: recipient as Recipient };
}

/** @param errors the texts by field name */
export function fieldsOf(
  { action, sale }: PurchaseState,
  errors: ReadonlyMap<string, string>,
  language: BuyerLanguage,
): PurchaseField[] {
  const { labels } = purchaseTexts(language);
  const field = (name: PurchaseField['name']): PurchaseField => ({
    name,
    label: labels[name],
    autoComplete: name === 'code' ? 'off' : autoCompletes[name],
    error: errors.get(name) ?? null,
  });
  if (action === 'enter-code') return [field('code')];
  if (action !== 'enter-address') return [];
  if (sale?.recipient === 'contact') return [field('name'), field('mail'), field('phone')];
  return Object.keys(autoCompletes).filter(isField).map(field);
}

/** What is wrong with the address or code that the buyer has sent, by field name. The name is empty if no single field is at fault. */
export function inputErrors({ error, attempt }: PurchaseState, language: BuyerLanguage): Map<string, string> {
  const t = purchaseTexts(language);
  if (error?.code !== 'NOT_ELIGIBLE' && error?.code !== 'INVALID_REQUEST') return new Map();
  if (attempt?.kind === 'code') return new Map([['code', t.wrongCode]]);
  if (attempt?.kind !== 'address') return new Map();
  const errors = recipientErrors(error, language);
  return new Map(errors.length > 0 ? errors : [['', t.wrongRecipient]]);
}

function recipientErrors(refusal: Refusal, language: BuyerLanguage): [name: string, text: string][] {
  const { labels, problems } = purchaseTexts(language);
  if (refusal.code !== 'INVALID_REQUEST') return [];
  return refusal.errors.flatMap(({ path, reason = '' }): [string, string][] => {
    const name = path.split('/')[1] ?? '';
    if (isField(name)) return [[name, problems[problemsByReason[reason] ?? 'invalid'](labels[name])]];
    return reason === 'unknown-field' ? [[name, problems.unknown(name)]] : [];
  });
}

const problemsByReason: Partial<Record<string, keyof ReturnType<typeof purchaseTexts>['problems']>> = {
  required: 'missing',
  'address-needed': 'missing',
  'country-needed': 'missing',
  'contact-needed': 'noContact',
  'line-needed': 'notOneLine',
  'text-length': 'wrongLength',
  'mail-address-invalid': 'notMail',
  'country-invalid': 'notCountry',
  'country-not-served': 'notServed',
};
