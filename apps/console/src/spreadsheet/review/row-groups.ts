import type { FilledColumn } from '../columns/header.js';
import { isDate, mayBeFuture, mayBePast } from '../date-text.js';
import { shownText, type Sheet } from '../sheet.js';
import type { StatusWords } from './other-rules.js';

/** `doubtful`: something speaks against these rows, but only the merchant knows. */
type Verdict = 'kept' | 'dropped' | 'doubtful' | 'unknown';

/** The rows that have the same value in a column. */
export interface RowGroup {
  /** The value in small letters, or one of `groupKeys`. */
  key: string;
  /** The first value, as it is in the file. */
  text: string;
  verdict: Verdict;
  rows: number[];
}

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
const yes = /^(?:y|yes|true|1|x|✓|✔|ja|j|wahr|是|有)$/i;
const no = /^(?:n|no|false|0(?:[.,]0+)?|nein|falsch|否|无)$/i;
const endWords = /\b(?:until|ends?|expir\w*|to|bis|ende[t]?)\b|ablauf|截止|结束|到期|有效期|失效/i;
const startWords = /\b(?:from|starts?|launch|release|ab|von|beginnt?)\b|开始|生效|发售/i;

/** `is_return` and `isReturn` are compared as `is return`. */
export const wordsOf = (head: string): string => head.replaceAll(/_|(?<=[a-z])(?=[A-Z])/g, ' ');
export const isFlag = (text: string): boolean => yes.test(text) || no.test(text);
export const isStatus = (head: string): boolean => /status|状态/i.test(head);

export const mayNameState = ({ keepsIf, dropsIf }: StatusWords, head: string): boolean =>
  isStatus(head) || [keepsIf, dropsIf, endWords].some((words) => words?.test(head));

/** Sorts the rows below the header by what a column says about them. */
export function groupRows(words: StatusWords, sheet: Sheet, headerAt: number, column: FilledColumn): RowGroup[] {
  const head = wordsOf(column.head);
  const byText = new Map<string, number[]>();
  const isWide = (sheet.rows[headerAt]?.cells.length ?? 0) > 2;
  for (const { number, cells } of sheet.rows.slice(headerAt + 1)) {
    const text = shownText(cells[column.at] ?? '').trim();
    // Notes between the rows and repeated headers have no state.
    const isNote = text === '' && isWide && cells.filter((cell) => cell !== '').length < 2;
    if (isNote || (text !== '' && text === column.head)) continue;
    const rows = byText.get(text);
    if (rows) rows.push(number);
    else byText.set(text, [number]);
  }
  const hasDates = column.samples.some(isDate);
  const evaluate = evaluatorOf(words, head, byText.size > groupsMax);
  const groups = new Map<string, RowGroup>();
  for (const [text, rows] of byText) {
    if (words.isHandled?.(column.head, text)) continue;
    const [key, verdict] = hasDates && isDate(text) ? evaluateDate(words, head, text) : evaluate(text);
    const group = groups.get(key) ?? { key, text, verdict, rows: [] };
    for (const row of rows) group.rows.push(row);
    groups.set(key, group);
  }
  return [...groups.values()];
}

type Evaluated = readonly [key: string, verdict: Verdict];

function evaluateDate({ dropsIf }: StatusWords, head: string, text: string): Evaluated {
  if (endWords.test(head)) return mayBePast(text) ? [groupKeys.past, 'doubtful'] : [groupKeys.future, 'kept'];
  if (startWords.test(head)) return mayBeFuture(text) ? [groupKeys.future, 'doubtful'] : [groupKeys.past, 'kept'];
  return [groupKeys.dated, dropsIf?.test(head) ? 'dropped' : 'unknown'];
}

/** @param hasMany whether the column has too many values to list each */
function evaluatorOf(words: StatusWords, head: string, hasMany: boolean): (text: string) => Evaluated {
  // The reader does not guess what "no" means below `Not active`.
  const isNegated = /\b(?:not?|non|nicht|kein)\b|[不未]/i.test(head);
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
    // In a sentence, or in another kind of column, the word may mean something else.
    return (isStatus(head) || drops || keeps) && !/\b(?:not?|nicht)\b|[不未无]/i.test(text) ? 'dropped' : 'doubtful';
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
