import { isFlag, isNo } from '@floodgate/contracts/tables';
import type { ReportError } from './error-kind.js';
import { textOf, type ProductRow } from './product-rows.js';

/** What the console writes into the cell of an extra. */
export const extraMark = 'yes';

export function isMarkedExtra({ values }: ProductRow): boolean {
  const text = textOf(values.extra);
  return isFlag(text) && !isNo(text);
}

/** Collects which products with variants are extras. One row can mark a whole product, but two rows must not disagree. */
export class ExtraCheck {
  readonly #stated = new Map<string, { row: number; isExtra: boolean }>();

  add(row: ProductRow, product: string | undefined, error: ReportError): void {
    const text = textOf(row.values.extra);
    if (text === '') return;
    if (!isFlag(text)) return void error('extra', 'no-flag');
    if (!product) return;
    const isExtra = isMarkedExtra(row);
    const first = this.#stated.get(product);
    if (!first) this.#stated.set(product, { row: row.number, isExtra });
    else if (first.isExtra !== isExtra) error('extra', 'other-extra', first.row);
  }

  has(product: string): boolean {
    return this.#stated.get(product)?.isExtra ?? false;
  }
}
