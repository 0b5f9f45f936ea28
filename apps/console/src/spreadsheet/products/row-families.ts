import type { FieldRow } from '../columns/opened-file.js';
import type { FileField } from './product-columns.js';
import { groupBy, isPositive, oneLine, textOf } from './product-rows.js';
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

/** Finds the rows of each product. They name their parent, share a handle, have no title, or add their options to the parent's title. */
export function familiesOf(rows: readonly FileRow[], signs: FamilySigns): Family[] {
  const valuesOf = (row: FileRow): string[] => signs.optionsOf(row).flatMap(({ value }) => value || []);
  const isExtra = (row: FileRow): boolean =>
    (['title', 'skuId', 'price', 'quota'] as const).every((field) => text(row, field) === '') && !valuesOf(row)[0];
  const parentOf = parentFinder(rows, signs, valuesOf);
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

function parentFinder(rows: readonly FileRow[], { idOf }: FamilySigns, valuesOf: (row: FileRow) => string[]) {
  const tops = rows.filter((row) => text(row, 'parent') === '' && text(row, 'title') !== '');
  const indexBy = (keyOf: (row: FileRow) => string, some = tops): Map<string, FileRow> =>
    new Map(some.toReversed().map((row) => [keyOf(row), row]));
  const [bySku, byId] = [indexBy((row) => text(row, 'skuId')), indexBy(idOf)];
  const byTitle = indexBy(
    (row) => text(row, 'title'),
    tops.filter(({ values }) => !isPositive(values.quota)),
  );
  return (row: FileRow): FileRow | undefined => {
    const key = text(row, 'parent');
    const named = key === '' ? undefined : (bySku.get(key) ?? byId.get(key.replace(/^id:/, '')));
    if (named) return named;
    const title = text(row, 'title');
    const values = byTitle.size > 0 && title !== '' ? valuesOf(row) : [];
    if (values.length === 0) return undefined;
    const namesake = byTitle.get(title);
    if (namesake && namesake !== row && covers(valuesOf(namesake), values)) return namesake;
    // `Heron-S-Grey` belongs to `Heron`.
    let rest = title.replace(/\)$/, '');
    for (let end = endOf(rest, values); end; end = endOf(rest, values)) {
      rest = rest.slice(0, -end.length).replace(/[\s,/(–-]+$/, '');
      if (byTitle.has(rest)) return byTitle.get(rest);
    }
    return undefined;
  };
}

const endOf = (title: string, values: readonly string[]): string | undefined =>
  values.find((value) => title.endsWith(value) && /[\s,/(–-]/.test(title.at(-value.length - 1) ?? ''));
