import { cellText } from '../cell.js';
import { dateInNumber, isDate, mayBeFuture, mayBePast } from '../date-text.js';
import { wordsOf } from './headings.js';

/** How the columns that a list doesn't import say whether a row counts, such as a `Status` of `redeemed`. */
export interface RowStates {
  /** Headings of columns that change nothing, such as `Weight`. */
  harmless: RegExp;
  /** Headings of columns that never say which rows count. */
  neverFilters?: RegExp;
  /** Whole values, such as `active`. */
  kept: RegExp;
  /** Whether a row with a blank `Status` counts, because such lists often mark only the exceptions. */
  keepsBlankStatus?: boolean;
  /** Words in values, such as `draft`. */
  dropped: RegExp;
  /** Headings beside `Status` below which such words probably are states. */
  kinds?: RegExp;
  /** Headings below which "yes" means that the row counts, such as `Published`. */
  keepsIf?: RegExp;
  /** Headings below which "yes", a count or a date means that it does not, such as `Redeemed`. */
  dropsIf?: RegExp;
  /** Whether a cell rules out its row, so that not even the merchant can include it. */
  isVoid?: (head: string, text: string) => boolean;
}

/** `doubtful`: something speaks against these rows, but only the merchant knows. */
export type Verdict = 'kept' | 'dropped' | 'doubtful' | 'unknown';

/** Groups of many values. Other keys have no capitals. */
export const groupKeys = {
  past: 'PAST',
  future: 'FUTURE',
  dated: 'DATED',
  filled: 'FILLED',
  others: 'OTHERS',
} as const;

/** How databases write that a column such as `Redeemed at` has no value. */
const unset = /^(?:|null|none|n\/a|\\N|[-–—]|0000-00-00.*)$/i;
/** A longer text is a sentence, in which a word such as `hidden` is no state. */
const stateLengthMax = 40;
const yes = /^(?:y|yes|true|1|x|✓|✔|ja|j|wahr|да|是|有)$/i;
const no = /^(?:n|no|false|'?-1|0(?:[.,]0+)?|nein|falsch|нет|否|无)$/i;
/** A heading can explain its values: `Active (0 = No, 1 = Yes)`. */
const legend = /0\s*[=:]\s*no\b|yes\s*\/\s*no\b/i;
export const endWords = /\b(?:until|ends?|expir\w*|to|bis|ende[t]?)\b|ablauf|截止|结束|到期|有效期|失效/i;
/** Only below these headings is a number a date. Below `Ship to`, it may be a postal code. */
const expiryWords = /\b(?:valid (?:to|until)|expir\w*|end date|gültig bis)\b|ablauf|截止|到期|有效期|失效/i;
const amountWords = /\b(?:balance|remaining)\b|guthaben|restwert|余额/i;
export const startWords = /\b(?:from|starts?|launch|release|ab|von|beginnt?)\b|开始|生效|发售/i;

export const isFlag = (text: string): boolean => yes.test(text) || no.test(text);
export const isNo = (text: string): boolean => no.test(text);
export const isStatus = (head: string): boolean => /status|状态|статус/i.test(head);

export const mayNameState = ({ keepsIf, dropsIf }: RowStates, head: string): boolean =>
  isStatus(head) || [keepsIf, dropsIf, endWords].some((words) => words?.test(head));

/** Most state columns have few values, so their verdicts are remembered. */
const rememberedMax = 1_000;

/** Why an upload skips a row. */
export type SkipReason = 'row-marked-unusable' | 'row-status-unknown';
export type SkipRule = (cell: string) => SkipReason | null;

/**
 * Which cells under a heading make an upload skip their row, or null if none can. These are the rows that the console
 * leaves out or asks about, since an upload has nobody to ask.
 * @param isImported whether the list takes its values from this column
 */
export function skipRuleOf(words: RowStates, heading: string, isImported: boolean): SkipRule | null {
  const head = wordsOf(heading);
  const voidRule: SkipRule = (cell) => (words.isVoid?.(heading, cell) ? 'row-marked-unusable' : null);
  const hasStates = mayNameState(words, head) || words.kinds?.test(head);
  if (isImported || words.neverFilters?.test(head) || (!hasStates && words.harmless.test(head)))
    return words.isVoid ? voidRule : null;
  const evaluate = evaluatorOf(words, head, false);
  // `Active` answers yes or no, but `Valid in` names a place.
  const question = head.replace(/^is |^是否|\?$/gi, '');
  const isQuestion = words.keepsIf?.exec(question)?.[0] === question;
  const reasonOf: SkipRule = (text) => {
    // Under another heading, `used` is a state, but `Can be used online` is a note.
    if (!hasStates)
      return text.length <= stateLengthMax && words.dropped.exec(text)?.[0] === text ? 'row-marked-unusable' : null;
    // A garbled state may say that the code is redeemed.
    if (text.includes('\uFFFD')) return 'row-status-unknown';
    const [key, verdict] = isDate(text) ? evaluateDate(words, head, text) : evaluate(text);
    if (verdict === 'dropped' || (verdict === 'doubtful' && key !== groupKeys.future)) return 'row-marked-unusable';
    if (verdict !== 'unknown' || key === groupKeys.dated) return null;
    // Where a tick means "yes", a blank may mean "no".
    if (unset.test(text)) return isQuestion && !amountWords.test(head) ? 'row-status-unknown' : null;
    // An unfamiliar word may mean "used". A number below `Balance` is an amount.
    return isStatus(head) || (isQuestion && !/\d/.test(text)) ? 'row-status-unknown' : null;
  };
  const remembered = new Map<string, SkipReason | null>();
  return (cell) => {
    const known = remembered.get(cell);
    if (known !== undefined) return known;
    const reason = voidRule(cell) ?? reasonOf(cellText(cell));
    if (remembered.size < rememberedMax) remembered.set(cell, reason);
    return reason;
  };
}

type Evaluated = readonly [key: string, verdict: Verdict];

export function evaluateDate({ dropsIf }: RowStates, head: string, text: string): Evaluated {
  if (unset.test(text)) return ['', 'kept'];
  if (endWords.test(head)) return mayBePast(text) ? [groupKeys.past, 'doubtful'] : [groupKeys.future, 'kept'];
  if (startWords.test(head)) return mayBeFuture(text) ? [groupKeys.future, 'doubtful'] : [groupKeys.past, 'kept'];
  return [groupKeys.dated, dropsIf?.test(head) ? 'dropped' : 'unknown'];
}

/** @param hasMany whether the column has too many values to list each */
export function evaluatorOf(words: RowStates, head: string, hasMany: boolean): (text: string) => Evaluated {
  // The reader does not guess what "no" means below `Not active`.
  const isNegated = /\b(?:not?|non|nicht|kein)\b|[不未]/i.test(head.replace(legend, ''));
  const drops = !isNegated && words.dropsIf?.test(head);
  const keeps = !isNegated && !drops && words.keepsIf?.test(head);
  const isPeriod = endWords.test(head) || startWords.test(head);
  const isExpiry = expiryWords.test(head);
  const keepsBlank = drops || isPeriod || (words.keepsBlankStatus && isStatus(head));
  const verdictOf = (text: string): Verdict => {
    if (unset.test(text)) return keepsBlank ? 'kept' : 'unknown';
    if (drops && no.test(text)) return 'kept';
    if (drops && yes.test(text)) return 'dropped';
    if (keeps && isFlag(text)) return yes.test(text) ? 'kept' : 'dropped';
    if (words.kept.test(text)) return 'kept';
    if (!words.dropped.test(text)) return drops ? 'doubtful' : 'unknown';
    const hasStates = isStatus(head) || drops || keeps;
    if (!hasStates && (text.length > stateLengthMax || /[.。]$/.test(text))) return 'unknown';
    // In a sentence, or in another kind of column, the word may mean something else.
    const isState = hasStates || (words.kinds?.test(head) && words.dropped.exec(text)?.[0] === text);
    return isState && !/\b(?:not?|nicht)\b|[不未无]|(?:^| )не/i.test(text) ? 'dropped' : 'doubtful';
  };
  return (text) => {
    const date = isExpiry ? dateInNumber(text) : null;
    if (date) return evaluateDate(words, head, date);
    const verdict = verdictOf(text);
    if (!hasMany || text === '' || verdict === 'kept') return [text.toLowerCase(), verdict];
    if (verdict === 'unknown') return [groupKeys.others, verdict];
    return [
      words.dropped.exec(text)?.[0].toLowerCase() ?? (verdict === 'dropped' ? text.toLowerCase() : groupKeys.filled),
      verdict,
    ];
  };
}
