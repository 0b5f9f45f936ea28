import type { Tell } from './fault-kind.js';
import { optionFields } from './product-columns.js';
import { oneLine, textOf, type ProductRow } from './product-rows.js';

export interface VariantOption {
  name: string;
  value: string;
}

export const variantsMax = 250;
const nameMax = 80;

const valuesOf = ({ values }: ProductRow): string[] =>
  optionFields.map((field) => oneLine(textOf(values[field])).replace(/^[-–—/]$/, ''));
const titleOf = ({ values }: ProductRow): string => oneLine(textOf(values.title));

/** Empty if the row is no variant. */
export const optionsOf = (row: ProductRow): VariantOption[] =>
  valuesOf(row).flatMap((value, at) => {
    const name = oneLine((row.optionNames?.[at] ?? '').slice(0, nameMax)) || `Option ${at + 1}`;
    return value === '' ? [] : [{ name, value }];
  });

/** Finds variants that buyers could not choose: two with the same options, or one that lacks an option of the others. */
export class VariantCheck {
  /** By title: which options the product has, and the row of each variant. */
  private readonly products = new Map<string, { used: Set<number>; rows: Map<string, number> }>();

  constructor(rows: readonly ProductRow[]) {
    for (const row of rows) {
      const used = valuesOf(row).flatMap((value, at) => (value === '' ? [] : [at]));
      if (used.length === 0) continue;
      const before = this.products.get(titleOf(row))?.used ?? [];
      this.products.set(titleOf(row), { used: new Set([...before, ...used]), rows: new Map() });
    }
  }

  /** @returns false if an earlier row is the same variant */
  add(row: ProductRow, fault: Tell): boolean {
    const product = this.products.size > 0 ? this.products.get(titleOf(row)) : undefined;
    if (!product) return true;
    const values = valuesOf(row);
    const fields = optionFields.filter((_, at) => product.used.has(at));
    const missing = fields.filter((field) => values[optionFields.indexOf(field)] === '');
    for (const field of missing) fault(field, 'missing');
    const key = JSON.stringify(values);
    const twin = product.rows.get(key);
    if (twin === undefined) product.rows.set(key, row.number);
    else if (missing.length === 0) fault(fields[0] ?? 'title', 'repeated', twin);
    if (product.rows.size > variantsMax) fault('title', 'too-many-variants', variantsMax);
    return twin === undefined;
  }
}
