import type { FieldRow } from '../columns/opened-file.js';
import type { FileField } from './product-columns.js';
import { groupBy, oneLine, textOf } from './product-rows.js';
import { valuesIn } from './sizes.js';
import type { VariantOption } from './variants.js';

export type FileRow = FieldRow<FileField>;

/** The rows that a file has for one product. Variants that each have the title need no family. */
export interface Family {
  /** The row with the title. */
  lead: FileRow;
  /** Whether the lead only describes the product, and is not sold itself. */
  isParent: boolean;
  /** Whether the file itself says which rows belong together. */
  isStated: boolean;
  /** Whether it is one row, and no other has its title. */
  isAlone: boolean;
  /** The rows that are sold. */
  items: FileRow[];
  /** Rows that only add a picture. */
  extras: FileRow[];
}

export interface FamilySigns {
  /** The options in the cells of a row. */
  optionsOf: (row: FileRow) => readonly VariantOption[];
  hasPicture: (row: FileRow) => boolean;
  /** The shop's own number of a row. */
  idOf: (row: FileRow) => string;
}

const text = (row: FileRow, field: FileField): string => oneLine(textOf(row.values[field]));

/** Finds the rows of each product. They name their parent, share a handle, or have no title. */
export function familiesOf(rows: readonly FileRow[], signs: FamilySigns): Family[] {
  const valuesOf = (row: FileRow): string[] => signs.optionsOf(row).flatMap(({ value }) => value || []);
  const isExtra = (row: FileRow): boolean =>
    (['title', 'skuId', 'price', 'quota'] as const).every((field) => text(row, field) === '') && !valuesOf(row)[0];
  const parentOf = parentFinder(rows, signs);
  const parents = new Set<FileRow>();
  /** By handle, and by the empty text for rows without one. */
  const lastKeys = new Map<string, FileRow | string>();
  const groups = groupBy(rows, (row) => {
    const [handle, title] = [text(row, 'parent'), text(row, 'title')];
    const parent = parentOf(row);
    const follows = title === '' && (handle !== '' || valuesOf(row)[0] || (isExtra(row) && signs.hasPicture(row)));
    const key = parent ?? (follows ? lastKeys.get(handle) : undefined) ?? (handle ? `${handle}\n${title}` : row);
    if (parent) parents.add(parent);
    lastKeys.set(handle, key);
    return key;
  });
  const namesakes = groupBy(rows, ({ values }) => values.title);
  return [...groups].map(([key, members]) => {
    const lead = typeof key === 'string' ? members[0]! : key;
    const others = members.filter((row) => row !== lead);
    const sold = others.filter((row) => !isExtra(row));
    const isParent = sold[0] !== undefined && (parents.has(lead) || covers(valuesOf(lead), valuesOf(sold[0])));
    const isStated = typeof key === 'string' || parents.has(lead);
    const isAlone = sold.length === 0 && (isStated || namesakes.get(lead.values.title)!.length === 1);
    return {
      lead,
      isParent,
      isStated,
      isAlone,
      items: isParent ? sold : [lead, ...sold],
      extras: others.filter(isExtra),
    };
  });
}

/** Whether a row stands for another one, because it has no options, or lists those of the other. */
const covers = (own: readonly string[], other: readonly string[]): boolean =>
  other.length > 0 &&
  (own.length === 0 || own.some((value) => valuesIn(value)?.values.some((one) => other.includes(one))));

/** WooCommerce names a parent by its SKU, or as `id:7`. */
function parentFinder(rows: readonly FileRow[], { idOf }: FamilySigns): (row: FileRow) => FileRow | undefined {
  const tops = rows.filter((row) => text(row, 'parent') === '' && text(row, 'title') !== '');
  const indexBy = (keyOf: (row: FileRow) => string): Map<string, FileRow> =>
    new Map(tops.toReversed().map((row) => [keyOf(row), row]));
  const [bySku, byId] = [indexBy((row) => text(row, 'skuId')), indexBy(idOf)];
  return (row) => {
    const key = text(row, 'parent');
    return key === '' ? undefined : (bySku.get(key) ?? byId.get(key.replace(/^id:/, '')));
  };
}
