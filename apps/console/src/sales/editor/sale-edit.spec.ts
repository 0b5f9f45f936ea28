import type { Schemas } from '@floodgate/client';
import { describe, expect, it } from '@jest/globals';
import { check } from '../../spreadsheet/products/check.js';
import { noAssortment, rowsOf, rowsOfItems, withEdit, type SaleItem } from './assortment.js';
import { conflictOf, patchOf, type SaleEdit } from './sale-edit.js';
import { formOf } from '../terms/sale-form.js';

const item = (skuId: string, change: Partial<SaleItem> = {}): SaleItem => ({
  id: `x-${skuId}`,
  skuId,
  title: skuId,
  kind: 'goods',
  imageUrl: null,
  quota: 5,
  perAccount: null,
  price: { amount: 500, currency: 'EUR' },
  listPrice: null,
  ...change,
});
const sale = (change: Partial<Schemas['Sale']> = {}): Schemas['Sale'] => ({
  id: 'x',
  state: 'DRAFT',
  version: 1,
  title: 'Autumn',
  merchantId: 'm',
  mode: 'race',
  challenge: 'none',
  opensAt: '2030-01-01T10:00:00.000Z',
  closesAt: '2030-01-01T11:00:00.000Z',
  paymentWindowSeconds: 90,
  limits: {},
  submittedBy: null,
  approvedBy: null,
  armError: null,
  rejectionReason: null,
  createdAt: '2029-01-01T10:00:00.000Z',
  updatedAt: '2029-01-01T10:00:00.000Z',
  items: [item('a', { deliveryNote: 'By post' }), item('b'), item('c')],
  ...change,
});
const editOf = (opened: Schemas['Sale']): SaleEdit => ({
  opened,
  form: formOf(opened),
  assortment: { ...noAssortment, rows: rowsOfItems(opened.items), rules: { currency: 'EUR', mark: null, quota: null } },
});
const patch = (edit: SaleEdit, newest: Schemas['Sale']) =>
  patchOf(edit, [...check(rowsOf(edit.assortment), edit.assortment.rules).products.values()], newest);

describe('a change of a sale', () => {
  it('sends only the fields that were changed', () => {
    const edit = editOf(sale());
    expect(patch(edit, edit.opened)).toEqual({});
    // The window of 90 s is shown as 2 minutes, but it was not changed.
    expect(patch({ ...edit, form: { ...edit.form, title: 'Winter' } }, edit.opened)).toEqual({ title: 'Winter' });
  });

  it('keeps what another person has changed meanwhile, also in other products and other fields of the same one', () => {
    const edit = editOf(sale());
    const mine = { ...edit, assortment: { ...withEdit(edit.assortment, 1, 'price', '4,50'), removed: [2] } };
    const theirs = sale({
      version: 2,
      items: [item('a', { quota: 9, deliveryNote: 'By post' }), item('b'), item('c', { title: 'C' }), item('d')],
    });
    const { items } = patch(mine, theirs);
    expect(items).toMatchObject([
      { skuId: 'a', price: { amount: 450 }, quota: 9, deliveryNote: 'By post' },
      { skuId: 'c', title: 'C' },
      { skuId: 'd' },
    ]);
    expect(conflictOf(mine, { items: items! }, { ...theirs, title: 'Theirs' })).toMatchObject({
      fields: ['title', 'items'],
      both: ['items'],
    });
  });

  it('keeps the product and the options of a variant', () => {
    const variant = { product: 'Runner', options: [{ name: 'Size', value: '42' }] };
    const edit = editOf(sale({ items: [item('a', variant)] }));
    const mine = { ...edit, assortment: withEdit(edit.assortment, 1, 'price', '4,50') };
    expect(patch(mine, edit.opened).items).toMatchObject([{ ...variant, price: { amount: 450 } }]);
  });

  it('has no conflict with a new version that the platform has made', () => {
    const edit = editOf(sale());
    expect(conflictOf(edit, {}, sale({ version: 5, state: 'ARMED' })).fields).toEqual([]);
  });
});
