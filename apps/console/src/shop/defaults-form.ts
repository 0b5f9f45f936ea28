import type { Schemas } from '@floodgate/client';
import type { Sale } from '../sales/terms/form-field.js';
import { emptyForm } from '../sales/terms/sale-form.js';
import { formFields, type FieldName, type FormValues } from '../sales/terms/terms.js';

type SaleDefaults = Schemas['SaleDefaults'];

/** The fields of a sale's form that have a default, each with the term that holds it. */
const termOfField = {
  recipient: 'recipient',
  shipping: 'shipping',
  perAccount: 'limits',
  paymentMinutes: 'paymentWindowSeconds',
  unpaidReservations: 'limits',
  description: 'description',
  sizeGuideUrl: 'sizeGuideUrl',
  perIp: 'limits',
  attemptsPerMinute: 'limits',
  totalAttemptsPerMinute: 'limits',
  retry: 'afterDecline',
  wishes: 'returns',
  lateOrders: 'latePayment',
  challenge: 'challenge',
} as const satisfies Partial<Record<FieldName, keyof SaleDefaults & keyof Sale>>;

/** The form of a new sale. A field without a default has its usual value. */
export function formOfDefaults(defaults: SaleDefaults): FormValues {
  // Each of these fields reads only its own term.
  const sale = { ...defaults, items: [] } as unknown as Sale;
  const given = Object.entries(termOfField)
    .filter(([, term]) => defaults[term] !== undefined)
    .map(([name]) => [name, formFields[name as FieldName].read(sale)]);
  return { ...emptyForm, ...Object.fromEntries(given) };
}
