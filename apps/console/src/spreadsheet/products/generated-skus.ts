import { ColumnCheck } from '@floodgate/contracts/tables';
import { oneLine, textOf, type ProductRow } from './product-rows.js';
import { lookOf, optionsOf } from './variants.js';

export const skuLengthMax = 100;

const invisible = /[\p{Cs}\p{Bidi_Control}\u200B\u2060\uFEFF]/gu;
/** Other SKUs of the same form can excuse one that looks damaged. This check knows none, so what it accepts passes in any list. */
const strictCheck = new ColumnCheck([]);

/** Makes generated SKUs valid and unique. The merchant's own SKUs never change. */
export function withValidSkus(rows: readonly ProductRow[]): ProductRow[] {
  const owners = new Map(rows.filter((row) => !row.isSkuGenerated).map((row) => [skuOf(row), ownerOf(row)]));
  return rows.map((row) => {
    if (!row.isSkuGenerated) return row;
    const owner = ownerOf(row);
    let skuId = validSku(skuOf(row));
    for (let nth = 2; (owners.get(skuId) ?? owner) !== owner; nth++) skuId = validSku(`${skuOf(row)}-${nth}`);
    owners.set(skuId, owner);
    return { ...row, values: { ...row.values, skuId } };
  });
}

/** Fits a text to the API's rule for SKUs. A hash replaces the excess, so that the next import arrives at the same SKU. */
export function fittedSku(text: string): string {
  const whole = oneLine(text.replaceAll(invisible, ''));
  const end = whole.length > skuLengthMax ? `-${hashOf(whole)}` : '';
  // The cut can leave half of a character.
  return whole.slice(0, skuLengthMax - end.length).replaceAll(invisible, '') + end;
}

/** `21-May` would be mistaken for a cell that a spreadsheet turned into a date. */
function validSku(text: string): string {
  const sku = fittedSku(text);
  return strictCheck.errorOf(sku) ? `sku_${hashOf(sku)}` : sku;
}

const skuOf = ({ values }: ProductRow): string => textOf(values.skuId);

/** A product that was typed twice keeps its repeated SKU, because only files are checked for repeated titles. */
const ownerOf = (row: ProductRow): string | number =>
  row.card === undefined ? row.number : lookOf(JSON.stringify([textOf(row.values.title), optionsOf(row)]));

/** 32-bit FNV-1a. The browser's own hashes are asynchronous. */
const hashOf = (text: string): number =>
  new TextEncoder().encode(text).reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193), 0x811c9dc5) >>> 0;
