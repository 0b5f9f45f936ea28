import { hasWord, isNamed, namedHeaderAt, scoreOf } from '@floodgate/contracts/tables';
import type { Sheet, SheetRow } from '../sheet.js';
import type { Layout } from './layout.js';

/** What templates write below their headings. */
const hint =
  /^[(（*\s]*(?:required|optional|mandatory|pflicht|e\.g\.|z\. ?b\.|example|beispiel|do not|max\.? \d)|必填|选填|必须|请勿|请填|不可修改|示例|例如|单位[:：]/i;
const unit =
  /^[([（]?(?:in )?(\p{Sc}|EUR|USD|GBP|CHF|CNY|RMB|euro|cents?|pcs|stk\.?|stück|netto|brutto|net|gross|%|[元分件个])[)\]）]?$/iu;
const unitInHint = /(?:单位[:：]\s*|\bin )([元分]|万[元件]?|cents?|EUR|USD|GBP|CHF)/i;

const textsOf = (row: SheetRow | undefined): string[] => row?.cells.map((cell) => String(cell).trim()) ?? [];

/** Makes one row of headings that take several: `Price` above `Regular` and `Sale`, and rows of units or hints below. */
export function joinHeadings<Field extends string>(layout: Layout<Field>, sheet: Sheet): Sheet {
  const found = namedHeaderAt(layout, sheet);
  if (found < 0) return sheet;
  const { rows } = sheet;
  const isSecond = found > 0 && (hasSubheadings(rows[found - 1]!, rows[found]) || isGroupRow(layout, rows, found - 1));
  const start = isSecond ? found - 1 : found;
  const isFirst = isGroupRow(layout, rows, found) && scoreOf(layout, rows[found + 1]!) >= 200;
  const hasTwo = isSecond || isFirst || hasSubheadings(rows[found]!, rows[found + 1]);
  let heads = hasTwo ? joined(layout, rows[start]!, rows[start + 1]!) : textsOf(rows[start]);
  let end = start + (hasTwo ? 2 : 1);
  const hints: number[] = [];
  for (; end < rows.length - 1 && isHintRow(layout, heads, rows[end]!); end++) {
    const units = textsOf(rows[end]).map((text) => (unit.exec(text) ?? unitInHint.exec(text))?.[1]);
    heads = heads.map((head, at) => (units[at] ? `${head} (${units[at]})` : head));
    hints.push(rows[end]!.number);
  }
  if (end === start + 1) return sheet;
  const header = { number: rows[start]!.number, cells: heads };
  return { ...sheet, hints, rows: [...rows.slice(0, start), header, ...rows.slice(end)] };
}

/** For each column, the column of the heading above it. Without merged cells, a heading reaches to the next one. */
function ownersOf(upper: SheetRow, width: number): number[] {
  const texts = textsOf(upper);
  let owner = -1;
  return Array.from({ length: width }, (_, at) => {
    if (texts[at]) owner = at;
    else if (upper.spans && (upper.spans[owner] ?? -1) < at) owner = -1;
    return owner;
  });
}

/** Whether the lower row divides some headings, and has nothing of its own below the others. */
function hasSubheadings(upper: SheetRow, lower: SheetRow | undefined): boolean {
  if (lower?.number !== upper.number + 1) return false;
  const heads = textsOf(upper);
  const below = textsOf(lower);
  const owners = ownersOf(upper, below.length);
  const divided = new Set(owners.filter((owner, at) => owner >= 0 && owner !== at && below[at] && below[owner]));
  const others = heads.flatMap((head, at) => (head && !divided.has(at) ? [at] : []));
  const isBlank = (at: number): boolean => !below[at] || below[at] === heads[at] || unit.test(below[at]);
  const isTitle = divided.size === 1 && divided.has(heads.findIndex(Boolean));
  return divided.size > 0 && !isTitle && others.length > 0 && others.every(isBlank);
}

/** Whether a row above the headings names groups of columns. A title begins in the first column, and is alone. */
function isGroupRow<Field extends string>(layout: Layout<Field>, rows: readonly SheetRow[], at: number): boolean {
  const upper = rows[at]!;
  const texts = textsOf(upper);
  const filled = texts.filter(Boolean);
  if (rows[at + 1]?.number !== upper.number + 1 || filled.some((text) => /\d{2}|[:：]$/.test(text))) return false;
  const hasFirst = Boolean(texts[textsOf(rows[at + 1]).findIndex(Boolean)]);
  if (hasFirst && filled.length === 1) return false;
  const namesField = (text: string): boolean =>
    layout.fields.some((field) => layout.rules[field].isCostly && hasWord(layout.rules[field], text));
  return upper.spans !== undefined || (!hasFirst && filled.some(namesField));
}

function joined<Field extends string>({ fields, rules }: Layout<Field>, upper: SheetRow, lower: SheetRow): string[] {
  const heads = textsOf(upper);
  const below = textsOf(lower);
  // `Product` above `Name` adds nothing, but `Wholesale` above `Price` does.
  const isComplete = (text: string): boolean =>
    fields.some((field) => !rules[field].isCostly && isNamed(rules[field], text));
  return ownersOf(upper, Math.max(heads.length, below.length)).map((owner, at) => {
    const group = heads[owner] ?? '';
    const own = below[at] ?? '';
    if (own === '') return heads[at] ?? '';
    if (group === '' || group === own || isComplete(own)) return own;
    return unit.test(own) ? `${group} (${own})` : `${group} ${own}`;
  });
}

/** Hints, units, or the same headings in a second language. */
function isHintRow<Field extends string>(layout: Layout<Field>, heads: readonly string[], row: SheetRow): boolean {
  const texts = textsOf(row).filter(Boolean);
  if (heads.length < 2 || texts.some((text) => /^[\d.,]+$/.test(text))) return false;
  const isTranslation = scoreOf(layout, row) >= 200 && !texts.some((text) => /\d/.test(text) || heads.includes(text));
  const hinting = texts.filter((text) => hint.test(text)).length;
  return isTranslation || texts.every((text) => unit.test(text)) || (hinting > 1 && hinting * 2 >= texts.length);
}
