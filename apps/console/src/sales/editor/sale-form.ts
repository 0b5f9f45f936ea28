import type { Schemas } from '@floodgate/client';

type Sale = Schemas['Sale'];

/** The fields of a sale as people type them. */
export interface FormValues {
  title: string;
  description: string;
  /** Times of this device, such as `2026-11-27T10:00`. */
  opensAt: string;
  closesAt: string;
  perAccount: string;
  perIp: string;
  attemptsPerMinute: string;
  paymentMinutes: string;
  kind: 'goods' | 'voucher';
  recipient: NonNullable<Sale['recipient']>;
  /** One address in each line. */
  pictures: string;
  challenge: boolean;
  retry: boolean;
  wishes: boolean;
  lateOrders: boolean;
  allCodes: boolean;
}

export const emptyForm: FormValues = {
  title: '',
  description: '',
  opensAt: '',
  closesAt: '',
  perAccount: '',
  perIp: '',
  attemptsPerMinute: '',
  paymentMinutes: '10',
  kind: 'goods',
  recipient: 'address',
  pictures: '',
  challenge: false,
  retry: true,
  wishes: false,
  lateOrders: false,
  allCodes: false,
};

export type FormFault = 'missing' | 'past' | 'before-opening' | 'no-number' | 'no-address';
export type FormFaults = Partial<Record<keyof FormValues, FormFault>>;

const two = (value: number): string => String(value).padStart(2, '0');

/** A time for `<input type="datetime-local">`, in the zone of this device. */
export function localTime(iso: string): string {
  const date = new Date(iso);
  const day = [date.getFullYear(), two(date.getMonth() + 1), two(date.getDate())].join('-');
  const seconds = date.getSeconds() ? `:${two(date.getSeconds())}` : '';
  return `${day}T${two(date.getHours())}:${two(date.getMinutes())}${seconds}`;
}

export const isoOf = (local: string): string => new Date(local).toISOString();

const countFields = ['perAccount', 'perIp', 'attemptsPerMinute', 'paymentMinutes'] as const;
const isPicture = (url: string): boolean => /^(?:https:\/\/\S+|\/\S*)$/i.test(url);
const linesOf = (text: string): string[] => text.split(/\s+/).filter(Boolean);

/** What is missing or cannot be. @param openedBefore whether the sale has opened, so that its opening may be over */
export function formFaults(values: FormValues, nowMs: number, openedBefore = false): FormFaults {
  const faults: FormFaults = {};
  for (const field of ['title', 'opensAt', 'closesAt'] as const)
    if (values[field].trim() === '') faults[field] = 'missing';
  for (const field of countFields) if (!/^(?:[1-9]\d{0,6})?$/.test(values[field].trim())) faults[field] = 'no-number';
  if (values.paymentMinutes.trim() === '') faults.paymentMinutes = 'missing';
  if (Number(values.paymentMinutes) > 1_440) faults.paymentMinutes = 'no-number';
  if (!linesOf(values.pictures).every(isPicture)) faults.pictures = 'no-address';
  if (faults.opensAt || faults.closesAt) return faults;
  const [opens, closes] = [new Date(values.opensAt).getTime(), new Date(values.closesAt).getTime()];
  if (closes <= opens) faults.closesAt = 'before-opening';
  else if (closes <= nowMs) faults.closesAt = 'past';
  else if (opens <= nowMs && !openedBefore) faults.opensAt = 'past';
  return faults;
}

type SaleFields = Omit<Schemas['SaleInput'], 'items' | 'merchantId' | 'mode'>;

/** The fields that the API gets. `values` has no faults. */
export function fieldsOf(values: FormValues): SaleFields {
  const count = (text: string): number | null => (text.trim() === '' ? null : Number(text));
  return {
    title: values.title.trim(),
    description: values.description.trim() || null,
    imageUrls: linesOf(values.pictures),
    opensAt: isoOf(values.opensAt),
    closesAt: isoOf(values.closesAt),
    paymentWindowSeconds: Number(values.paymentMinutes) * 60,
    latePayment: values.lateOrders ? 'reacquire' : 'refund',
    afterDecline: values.retry ? 'retry' : 'release',
    returns: values.wishes ? 'list' : 'line',
    recipient: values.recipient,
    limits: {
      perAccount: count(values.perAccount),
      perIp: count(values.perIp),
      attemptsPerMinute: count(values.attemptsPerMinute),
    },
    challenge: values.challenge ? 'proof-of-work' : 'none',
    codes: values.allCodes ? 'all' : null,
  };
}

/** The form of an existing sale. */
export function formOf(sale: Sale): FormValues {
  const count = (value: number | null | undefined): string => (value == null ? '' : String(value));
  return {
    title: sale.title,
    description: sale.description ?? '',
    opensAt: localTime(sale.opensAt),
    closesAt: localTime(sale.closesAt),
    perAccount: count(sale.limits.perAccount),
    perIp: count(sale.limits.perIp),
    attemptsPerMinute: count(sale.limits.attemptsPerMinute),
    paymentMinutes: String(Math.max(1, Math.round(sale.paymentWindowSeconds / 60))),
    kind: sale.items[0]?.kind ?? 'goods',
    recipient: sale.recipient ?? 'none',
    pictures: (sale.imageUrls ?? []).join('\n'),
    challenge: sale.challenge !== 'none',
    retry: sale.afterDecline === 'retry',
    wishes: sale.returns === 'list',
    lateOrders: sale.latePayment === 'reacquire',
    allCodes: sale.codes === 'all',
  };
}

/** The fields that somebody has changed. The others are not sent, so they keep what another person has changed meanwhile. */
export function changedFields(before: FormValues, after: FormValues): Partial<SaleFields> {
  const [old, now] = [fieldsOf(before), fieldsOf(after)];
  return Object.fromEntries(
    Object.entries(now).filter(
      ([name, value]) => JSON.stringify(old[name as keyof SaleFields]) !== JSON.stringify(value),
    ),
  );
}
