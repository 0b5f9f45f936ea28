import type { Schemas } from '@floodgate/client';
import type { Product } from '../../spreadsheet/products/check.js';
import { commonTaxRate, itemsFrom, rowsOfItems, type Assortment, type SaleItem } from './assortment.js';
import { mergeItems } from './merge-items.js';
import { changedFields, formOf, itemTermsOf } from '../terms/sale-form.js';
import type { FormValues } from '../terms/terms.js';

type Sale = Schemas['Sale'];

/** What somebody is changing in a sale. */
export interface SaleEdit {
  /** The sale as it was when they began. */
  opened: Sale;
  form: FormValues;
  assortment: Assortment;
}

/** Another person has saved the same sale. */
export interface Conflict {
  theirs: Sale;
  /** The fields that they have changed, and those that both have changed. */
  fields: string[];
  both: string[];
}

const isNoteChanged = (opened: Sale, form: FormValues): boolean =>
  itemTermsOf(form).deliveryNote !== itemTermsOf(formOf(opened)).deliveryNote;

export const isItemsChanged = ({ opened, form, assortment: { edits, removed, rows, rules } }: SaleEdit): boolean =>
  isNoteChanged(opened, form) ||
  Object.keys(edits).length > 0 ||
  removed.length > 0 ||
  JSON.stringify(rows) !== JSON.stringify(rowsOfItems(opened.items)) ||
  (rules.taxRate ?? '') !== commonTaxRate(opened.items);

const inputsOf = (items: readonly SaleItem[]): Schemas['SaleItemInput'][] =>
  items.map(({ id: _id, stockVersion: _version, ...item }) => item);

/** The change that the API gets. It is applied to the newest version, so it keeps what others have changed. */
export function patchOf(edit: SaleEdit, products: readonly Product[], newest: Sale): Schemas['SalePatch'] {
  const { opened, form } = edit;
  const fields = changedFields(formOf(opened), form);
  if (!isItemsChanged(edit)) return fields;
  const terms = itemTermsOf(form);
  const note = isNoteChanged(opened, form) && { deliveryNote: terms.deliveryNote ?? null };
  const mine = itemsFrom(products, terms, opened.items).map((item) => ({ ...item, ...note }));
  return { ...fields, items: mergeItems(inputsOf(opened.items), mine, inputsOf(newest.items)) };
}

/** A change of the stock makes no new version of the sale. */
export const isNewer = (sale: Sale, known: Sale): boolean =>
  sale.version !== known.version || stockVersionsOf(sale) !== stockVersionsOf(known);

const stockVersionsOf = ({ items }: Sale): string => String(items.map(({ stockVersion }) => stockVersion));

/** The items of a sale, without the changes of the stock since `opened`. The editor cannot change the units of such a sale. */
function withStockOf(opened: Sale, { items }: Sale): SaleItem[] {
  const before = new Map(opened.items.map((item) => [item.skuId, item]));
  return items.map((item) => {
    const known = before.get(item.skuId);
    return known && known.stockVersion !== item.stockVersion ? { ...item, quota: known.quota } : item;
  });
}

/** What another person has changed since `edit` began. */
export function conflictOf(edit: SaleEdit, mine: Schemas['SalePatch'], theirs: Sale): Conflict {
  const { opened } = edit;
  const isSame = JSON.stringify(inputsOf(opened.items)) === JSON.stringify(inputsOf(withStockOf(opened, theirs)));
  const fields = [...Object.keys(changedFields(formOf(opened), formOf(theirs))), ...(isSame ? [] : ['items'])];
  return { theirs, fields, both: fields.filter((field) => field in mine) };
}
