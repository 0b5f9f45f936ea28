import { describe, expect, it } from '@jest/globals';
import { localTime } from '../../parts/local-time.js';
import type { Sale } from './form-field.js';
import { emptyForm, fieldNames, fieldsOf, formFaults, formOf } from './sale-form.js';
import { formFields, type FormValues } from './terms.js';

const nowMs = Date.parse('2030-01-01T09:00:00Z');
const at = (minutes: number): string => localTime(new Date(nowMs + minutes * 60_000).toISOString());
const form: FormValues = { ...emptyForm, title: ' Autumn ', opensAt: at(60), closesAt: at(120) };

describe('the form of a sale', () => {
  it('sends times with their zone, and no limits for empty fields', () => {
    expect(fieldsOf({ ...form, perAccount: '2', pictures: 'https://a.example/1.jpg\n/2.jpg' })).toMatchObject({
      ...{ title: 'Autumn', opensAt: '2030-01-01T10:00:00.000Z', closesAt: '2030-01-01T11:00:00.000Z' },
      limits: { perAccount: 2, perIp: null, attemptsPerMinute: null, unpaidReservations: 3 },
      imageUrls: ['https://a.example/1.jpg', '/2.jpg'],
    });
  });

  it.each([
    [{}, {}],
    [
      { title: ' ', opensAt: '' },
      { title: 'missing', opensAt: 'missing' },
    ],
    [{ closesAt: at(60) }, { closesAt: 'before-opening' }],
    [{ opensAt: at(-60), closesAt: at(-1) }, { closesAt: 'past' }],
    [{ opensAt: at(-60) }, { opensAt: 'past' }],
    [
      { perAccount: 'two', paymentMinutes: '' },
      { perAccount: 'no-number', paymentMinutes: 'missing' },
    ],
    [{ unpaidReservations: '101' }, { unpaidReservations: 'over-hundred' }],
    [{ shipping: { ...emptyForm.shipping, isOn: true, fee: '4.90', currency: 'JPY' } }, { shipping: 'no-number' }],
    [{ pictures: 'a.jpg' }, { pictures: 'no-address' }],
  ])('with %j has the faults %j', (change: Partial<FormValues>, faults) => {
    expect(formFaults({ ...form, ...change }, nowMs)).toEqual(faults);
  });

  it('accepts the opening of a sale that has opened', () => {
    expect(formFaults({ ...form, opensAt: at(-60) }, nowMs, true)).toEqual({});
  });
});

const switches = fieldNames.filter((name) => formFields[name].input === 'switch');
const changes: Partial<FormValues>[] = [
  {},
  { description: 'Warm', pictures: '/1.jpg\n/2.jpg', paymentMinutes: '3', recipient: 'contact' },
  { perAccount: '1', perIp: '2', attemptsPerMinute: '3', totalAttemptsPerMinute: '4', unpaidReservations: '' },
  { shipping: { isOn: true, fee: '4.90', freeFrom: '50.00', taxRate: '7.7', countries: ['CH'], currency: 'CHF' } },
  { shipping: { isOn: true, fee: '500', freeFrom: '', taxRate: '', countries: [], currency: 'JPY' } },
  { audience: '' },
  { audience: 'ann@shop.example\nbob' },
  ...switches.map((name) => ({ [name]: !emptyForm[name] })),
];

it.each(changes)('the form reads from a sale what it has sent: %j', (change) => {
  const values = { ...form, title: 'Autumn', ...change };
  expect(formOf({ ...fieldsOf(values), items: [] } as unknown as Sale)).toEqual(values);
});
