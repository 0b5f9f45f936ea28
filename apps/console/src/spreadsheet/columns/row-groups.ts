import { isDate, mayBeFuture, mayBePast } from '../date-text.js';
import { shownText, type SheetRow } from '../sheet.js';
import type { Column, RowGroup, Verdict } from './column.js';
import { wordsOf, type OtherColumns } from './layout.js';

/** Groups of many values. Other keys have no capitals. */
export const groupKeys = {
  past: 'PAST',
  future: 'FUTURE',
  dated: 'DATED',
  filled: 'FILLED',
  others: 'OTHERS',
} as const;

/** A column with more values than this has no list of states. */
export const groupsMax = 8;
/** The merchant can also choose rows by a column such as the category. */
const chosenGroupsMax = 40;
/** A longer text is a sentence, in which a word such as `hidden` is no state. */
const stateLengthMax = 40;
const yes = /^(?:y|yes|true|1|x|✓|✔|ja|j|wahr|是|有)$/i;
const no = /^(?:n|no|false|'?-1|0(?:[.,]0+)?|nein|falsch|否|无)$/i;
/** A heading can explain its values: `Active (0 = No, 1 = Yes)`. */
const legend = /0\s*[=:]\s*no\b|yes\s*\/\s*no\b/i;
export const endWords = /\b(?:until|ends?|expir\w*|to|bis|ende[t]?)\b|ablauf|截止|结束|到期|有效期|失效/i;
export const startWords = /\b(?:from|starts?|launch|release|ab|von|beginnt?)\b|开始|生效|发售/i;

export const isFlag = (text: string): boolean => yes.test(text) || no.test(text);
export const isNo = (text: string): boolean => no.test(text);
export const isStatus = (head: string): boolean => /status|状态/i.test(head);

export const mayNameState = ({ keepsIf, dropsIf }: OtherColumns, head: string): boolean =>
  isStatus(head) || [keepsIf, dropsIf, endWords].some((words) => words?.test(head));

/** Sorts the rows by what a column says about them. @param isMinor whether a row needs no state of its own */
export function groupRows(
  words: OtherColumns,
  rows: readonly SheetRow[],
  column: Column<string>,
  isMinor: (row: SheetRow) => boolean,
): RowGroup[] {
  const head = wordsOf(column.head);
  const byText = new Map<string, number[]>();
  for (const row of rows) {
    const { number, cells } = row;
    const text = shownText(cells[column.at] ?? '').trim();
    if (text === '' ? isMinor(row) : text === column.head) continue;
    const known = byText.get(text);
    if (known) known.push(number);
    else byText.set(text, [number]);
  }
  const hasDates = column.samples.some(isDate);
  const evaluate = evaluatorOf(words, head, byText.size > (column.state === 'chosen' ? chosenGroupsMax : groupsMax));
  const groups = new Map<string, RowGroup>();
  for (const [text, numbers] of byText) {
    if (words.isHandled?.(column.head, text)) continue;
    const [key, verdict] = hasDates && isDate(text) ? evaluateDate(words, head, text) : evaluate(text);
    const group = groups.get(key) ?? { key, text, verdict, rows: [] };
    for (const number of numbers) group.rows.push(number);
    groups.set(key, group);
  }
  return [...groups.values()];
}

type Evaluated = readonly [key: string, verdict: Verdict];

function evaluateDate({ dropsIf }: OtherColumns, head: string, text: string): Evaluated {
  if (endWords.test(head)) return mayBePast(text) ? [groupKeys.past, 'doubtful'] : [groupKeys.future, 'kept'];
  if (startWords.test(head)) return mayBeFuture(text) ? [groupKeys.future, 'doubtful'] : [groupKeys.past, 'kept'];
  return [groupKeys.dated, dropsIf?.test(head) ? 'dropped' : 'unknown'];
}

/** @param hasMany whether the column has too many values to list each */
function evaluatorOf(words: OtherColumns, head: string, hasMany: boolean): (text: string) => Evaluated {
  // The reader does not guess what "no" means below `Not active`.
  const isNegated = /\b(?:not?|non|nicht|kein)\b|[不未]/i.test(head.replace(legend, ''));
  const drops = !isNegated && words.dropsIf?.test(head);
  const keeps = !isNegated && !drops && words.keepsIf?.test(head);
  const isPeriod = endWords.test(head) || startWords.test(head);
  const verdictOf = (text: string): Verdict => {
    if (text === '') return drops || isPeriod ? 'kept' : 'unknown';
    if (drops && no.test(text)) return 'kept';
    if (drops && yes.test(text)) return 'dropped';
    if (keeps && isFlag(text)) return yes.test(text) ? 'kept' : 'dropped';
    if (words.kept.test(text)) return 'kept';
    if (!words.dropped.test(text)) return drops ? 'doubtful' : 'unknown';
    const hasStates = isStatus(head) || drops || keeps;
    if (!hasStates && (text.length > stateLengthMax || /[.。]$/.test(text))) return 'unknown';
    // In a sentence, or in another kind of column, the word may mean something else.
    const isState = hasStates || (words.kinds?.test(head) && words.dropped.exec(text)?.[0] === text);
    return isState && !/\b(?:not?|nicht)\b|[不未无]/i.test(text) ? 'dropped' : 'doubtful';
  };
  return (text) => {
    const verdict = verdictOf(text);
    if (!hasMany || text === '' || verdict === 'kept') return [text.toLowerCase(), verdict];
    if (verdict === 'unknown') return [groupKeys.others, verdict];
    return [
      words.dropped.exec(text)?.[0].toLowerCase() ?? (verdict === 'dropped' ? text.toLowerCase() : groupKeys.filled),
      verdict,
    ];
  };
}
