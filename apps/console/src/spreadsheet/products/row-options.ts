import type { Column } from '../columns/column.js';
import type { SheetRow } from '../sheet.js';
import type { FileField } from './product-columns.js';
import { namesSize, namesSizeOrColour } from './product-layout.js';
import { textOf } from './product-rows.js';
import type { Family } from './row-families.js';
import { isSize, pairsIn, sizesIn, valuesIn, type ValueList } from './sizes.js';
import { variantsMax, type VariantOption } from './variants.js';

export interface RowOption extends VariantOption {
  /** Its column. */
  at: number;
  /** Where its name is: in the heading, in another column, or before the value. */
  namedIn: 'heading' | 'column' | 'cell';
  /** The values that the cell may list. */
  list?: ValueList | null;
}

/** The options in the cells of a row. One with a name can be without a value. @param lead has the names that the row lacks */
export type OptionReader = (row: SheetRow, lead?: SheetRow) => RowOption[];

/** What shops write as the option of a product that has none. */
const noOption = /^(?:default(?: title)?|regular|standard)$/i;

export function optionReader(columns: readonly Column<FileField>[]): OptionReader {
  const both = columns.filter(({ meaning }) => meaning === 'option' || meaning === 'optionName');
  const sources = both
    .map((column, place) => ({ ...column, names: both[place - 1], isPlain: namesSizeOrColour(column.head) }))
    .filter(({ meaning }) => meaning === 'option')
    .toSorted((a, b) => Number(namesSize(b.head)) - Number(namesSize(a.head)));
  return ({ cells }, lead) =>
    sources.flatMap(({ at, head, names, isPlain }): RowOption[] => {
      // Shops write the code of a colour before its name.
      const value = textOf(cells[at]).replaceAll(/#[\da-f]{3,6}:/gi, '');
      if (names?.meaning === 'optionName') {
        const name = textOf(cells[names.at]);
        return value || name ? [{ at, value, name: name || textOf(lead?.cells[names.at]), namedIn: 'column' }] : [];
      }
      const pairs = isPlain ? [] : pairsIn(value);
      if (pairs.length > 0) return pairs.map((pair) => ({ ...pair, at, namedIn: 'cell' }));
      return value ? [{ at, value, name: head, namedIn: 'heading' }] : [];
    });
}

/** The options among which buyers choose. */
export function optionsOfItem(row: SheetRow, family: Family, read: OptionReader): RowOption[] {
  const { lead, isParent, isStated, isAlone } = family;
  const own = read(row, lead);
  const options = own.flatMap((option): RowOption | [] => {
    const { name, value, namedIn } = option;
    if (value === '') {
      // A variant without a value is for any of those that its parent lists.
      const all = isParent ? read(lead).find((one) => one.name === name)?.value : undefined;
      return all ? { ...option, value: all, list: valuesIn(all, /(?<!\\),/) } : [];
    }
    // Below a heading such as `Variant`, `Black, 41` is one variant, and may only repeat the other columns.
    const isSummary = namedIn === 'heading' && !namesSizeOrColour(name);
    if (isSummary && value === own.flatMap((one) => (one !== option && one.value) || []).join(', ')) return [];
    if (isAlone && noOption.test(value)) return [];
    // A shop that has a row for each variant lists nothing in its cells.
    const list = isStated && !isAlone ? null : sizesIn(value);
    const isList =
      list?.values.every(isSize) || (isSummary ? isAlone && /\p{L},\p{L}/u.test(value) : namedIn !== 'cell');
    return { ...option, value: value.replaceAll('\\,', ','), list: isList ? list : null };
  });
  const count = options.reduce((product, { list }) => product * (list?.values.length ?? 1), 1);
  return count > variantsMax ? options.map((option) => ({ ...option, list: null })) : options;
}
