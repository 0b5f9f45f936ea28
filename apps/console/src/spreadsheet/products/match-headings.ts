import { hasWord, isNamed, wordsOf } from '@floodgate/contracts/tables';
import { assign, isFree, type Column } from '../columns/column.js';
import { hasCellsOf, withHeadings } from '../columns/match-columns.js';
import { productHeadings, rules, type FileField, type ProductRule } from './product-columns.js';

type ProductColumn = Column<FileField>;

/** Gives a column a field only if its heading is known. One that merely looks like a field is asked about. */
export function matchHeadings(columns: readonly ProductColumn[]): void {
  const { fields } = productHeadings;
  const unknown = new Set(columns.filter((one) => !fields.some((field) => hasHeadingOf(rules[field], one))));
  for (const field of fields) {
    const rule = rules[field];
    const free = columns.filter((one) => isFree(one) && !isRuledOut(rule, one));
    const named = free.filter((one) => hasHeadingOf(rule, one));
    if (rule.isRepeated) for (const one of named) assign(one, field, 'known');
    else if (!columns.some(({ meaning }) => meaning === field)) {
      const similar = free.filter((one) => unknown.has(one) && looksLike(rule, one));
      for (const one of [...named, ...similar]) one.mayBe ??= field;
      const { picked, isKnown } = pickColumns(rule, free, named, similar);
      for (const one of picked) assign(one, field, isKnown && picked.length === 1 ? 'known' : 'open');
    }
  }
}

/** The columns that compete for a field. Without any, the merchant chooses the column of a required field. */
function pickColumns(
  rule: ProductRule,
  free: readonly ProductColumn[],
  named: readonly ProductColumn[],
  similar: readonly ProductColumn[],
): { picked: readonly ProductColumn[]; isKnown: boolean } {
  const isRequired = rule.need === 'required';
  // Wrong cells of a required field are marked later. Those of another field may go unnoticed.
  const isPlain = (one: ProductColumn): boolean =>
    !rule.remarks?.test(one.head) && (isRequired || !rule.isCostly || hasCellsOf(rule, one));
  const plain = named.filter(isPlain);
  if (plain.length > 0 && !rule.isCostly)
    return { picked: [withHeadings(rule.headings, plain)[0] ?? plain[0]!], isKnown: true };
  if (plain.length > 0) {
    const rivals = [...named, ...similar].filter((one) => !plain.includes(one) && rule.rivals?.test(one.head));
    return { picked: [...plain, ...rivals], isKnown: true };
  }
  if (named.length + similar.length > 0) return { picked: isRequired ? named : [...named, ...similar], isKnown: false };
  const picked = withHeadings(rule.fallbacks, free)
    .filter(({ samples }) => samples.every((text) => rule.fallbackCells?.test(text) ?? true))
    .slice(0, 1);
  return { picked, isKnown: picked.every(isPlain) };
}

export const isRuledOut = ({ never }: ProductRule, { head }: ProductColumn): boolean =>
  [head, wordsOf(head)].some((text) => never?.test(text.normalize('NFKC')));

const hasHeadingOf = (rule: ProductRule, column: ProductColumn): boolean =>
  isNamed(rule, column.head) || ((rule.longer?.test(wordsOf(column.head)) ?? false) && hasCellsOf(rule, column));

const looksLike = (rule: ProductRule, column: ProductColumn): boolean =>
  hasWord(rule, column.head) &&
  hasCellsOf(rule, column) &&
  column.samples.some((text) => rule.someCell?.test(text) ?? true);
