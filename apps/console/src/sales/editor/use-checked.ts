import type { Language, Refusal } from '@floodgate/client';
import type { Cell } from '@floodgate/contracts/tables';
import { useMemo } from 'preact/hooks';
import { isGeneral, reasonText } from '../../reasons/reason-text.js';
import { check, type CellError, type Checked } from '../../spreadsheet/products/check.js';
import { fields, type Field } from '../../spreadsheet/products/product-columns.js';
import type { ProductRow } from '../../spreadsheet/products/product-rows.js';
import { rowsOf, type Assortment } from './assortment.js';

/** A cell that the platform refuses, although the console found no error in it. It counts until somebody changes it. */
interface RefusedCell extends CellError {
  value: Cell | undefined;
}

export interface CheckedRows {
  rows: readonly ProductRow[];
  checked: Checked;
}

/** Checks the rows after each change. */
export function useChecked(assortment: Assortment, refused: readonly RefusedCell[] = []): CheckedRows {
  const { file, rows: typed, rules, edits, removed } = assortment;
  return useMemo(() => {
    const rows = rowsOf(assortment);
    const checked = check(rows, rules);
    const values = new Map(rows.map((row) => [row.number, row.values]));
    const still = refused.filter(({ row, field, value }) => values.has(row) && values.get(row)?.[field] === value);
    return { rows, checked: still.length === 0 ? checked : { ...checked, errors: [...checked.errors, ...still] } };
  }, [file, typed, rules, edits, removed, refused]);
}

/** The cells that a refusal names, such as `/items/17/title`. */
export function refusedCells(refusal: Refusal, { rows, checked }: CheckedRows, language: Language): RefusedCell[] {
  const errors = 'errors' in refusal ? refusal.errors : [];
  const numbers = [...checked.products.keys()];
  return errors.flatMap(({ path, message, ...keyed }) => {
    const [, at, name] = /^\/items\/(\d+)\/(\w+)/.exec(path) ?? [];
    const row = numbers[Number(at)];
    if (row === undefined || !(fields as readonly string[]).includes(name!)) return [];
    const field = name as Field;
    const value = rows.find(({ number }) => number === row)?.values[field];
    const detail = reasonText(keyed, language) ?? (isGeneral(keyed) ? '' : message);
    return { row, field, kind: 'refused' as const, detail, value };
  });
}
