import { because, type Why } from '../reasons/reason.js';
import { certain, date, notes, unusual, type Damage, type DamageKind } from './damage.js';

/** Matches most values. Only dates are damaged values of this form. */
const usual = /^[A-Za-z_-]*\d[\w-]*$/;
/** The length of `21-Sept-2026`. */
const dateMax = 12;
const digits = /^\d+$/;
/** Spreadsheets keep this many digits of a number, and write zeros for the others. */
const digitsKept = 15;
/** Fewer zeros at the ends of all long numbers may be chance. */
const zerosMin = 3;

/** If more of the values are unlike the others, the column has several kinds of values. */
const unlikeShareMax = 0.02;
/** Long dashes, full-width letters, and Cyrillic or Greek letters beside Latin ones. */
const lookalike =
  /[\u2010-\u2015\u2212\uFF01-\uFF5E]|\p{Script=Latin}[\p{Script=Cyrillic}\p{Script=Greek}]|[\p{Script=Cyrillic}\p{Script=Greek}]\p{Script=Latin}/u;
/** The most lines that a warning names. */
const linesMax = 10;

/** Lines that a warning names. */
class DamagedLines {
  count = 0;
  private readonly first: number[] = [];

  add(line: number): void {
    this.count++;
    if (this.first.length < linesMax) this.first.push(line);
  }

  get text(): string {
    return this.first.join(', ') + (this.count > linesMax ? ' …' : '');
  }
}

/** Judges the values of a column, each by itself and by the others. */
export class ColumnCheck {
  /** The forms of undamaged values, and how often each was there. */
  private readonly forms = new Map<string, number>();
  private hasMoreThanNotes = false;
  /** What nearly all values have in common. Null if they have nothing in common. */
  private common: RegExp | null = null;
  /** Matches most of these values, and is faster. */
  private plain: RegExp | null = null;
  /** The length of the value in the middle, if they are sorted by length. */
  private length = 0;
  private values = 0;
  /** The lines of values that are unlike nearly all others. */
  private readonly unlike = new DamagedLines();
  private readonly lookalikes = new DamagedLines();
  /** The zeros at the ends of long numbers; null once one was not rounded. */
  private zeros: number | null = 0;

  constructor(private readonly name: string) {}

  /** @param values some values of the column, before the first one is judged */
  learn(values: readonly string[]): void {
    const isRepeated = new Set(values).size < values.length;
    this.hasMoreThanNotes = isRepeated || values.some((text) => text !== '' && !errorIn(notes, text));
    const undamaged = values.filter((text) => text !== '' && !errorIn([...certain, ...unusual, ...notes], text));
    for (const text of undamaged) this.forms.set(formOf(text), (this.forms.get(formOf(text)) ?? 0) + 1);
    const lengths = undamaged.map((text) => text.length).toSorted((a, b) => a - b);
    this.length = lengths[Math.floor(lengths.length / 2)] ?? 0;
    const outlines = undamaged.map(outlineOf).toSorted();
    const outline = outlines[Math.floor(outlines.length / 2)];
    const others = outlines.filter((one) => one !== outline).length;
    if (outline === undefined || outlines.length < 3 || others > Math.max(1, outlines.length * unlikeShareMax)) return;
    const signs = outline.split('x').map((sign) => sign.replaceAll(/[\\^$.*+?()[\]{}|/]/g, String.raw`\$&`));
    this.common = new RegExp(`^${signs.join('[\\p{L}\\d]+')}$`, 'u');
    this.plain = new RegExp(`^${signs.join('[A-Za-z0-9]+')}$`);
  }

  /** Whether no other value has the form of this one, or most are much longer. */
  isAlone(text: string): boolean {
    return (this.forms.get(formOf(text)) ?? 0) <= 1 || this.isShort(text);
  }

  private isShort(text: string): boolean {
    return text.length * 3 < this.length;
  }

  /** Compares an accepted value with the others. */
  compare(text: string, line: number): void {
    this.values++;
    if (this.plain?.test(text) && !this.isShort(text)) return;
    if (!usual.test(text) && lookalike.test(text)) this.lookalikes.add(line);
    if (this.common === null || text === '') return;
    if (this.isShort(text) || !this.common.test(text)) this.unlike.add(line);
  }

  /** Returns how a value is damaged, or null if it is not. */
  errorOf(text: string): DamageKind | null {
    if (this.zeros !== null && text.length > digitsKept && digits.test(text)) this.countZeros(text);
    if (usual.test(text) && !(text.length <= dateMax && text.includes('-') && date.test(text))) return null;
    const error = errorIn(certain, text);
    if (error !== null || this.forms.has(formOf(text))) return error;
    return errorIn(unusual, text) ?? (this.hasMoreThanNotes ? errorIn(notes, text) : null);
  }

  /** What a person should check, although the values were accepted. */
  get warnings(): Why[] {
    const { name, unlike, lookalikes } = this;
    const isMixed = unlike.count > Math.max(1, this.values * unlikeShareMax);
    return [
      unlike.count > 0 && !isMixed && because('values-unlike-others', { column: name, lines: unlike.text }),
      lookalikes.count > 0 && because('values-have-lookalikes', { column: name, lines: lookalikes.text }),
      (this.zeros ?? 0) >= zerosMin && because('values-rounded', { column: name, digits: digitsKept }),
    ].filter((warning) => warning !== false);
  }

  private countZeros(text: string): void {
    const zeros = /0*$/.exec(text)![0].length;
    this.zeros = zeros < text.length - digitsKept ? null : this.zeros! + zeros;
  }
}

/** The signs between words and numbers: `ABCD-0001` and `7-11` have the outline `x-x`. */
const outlineOf = (text: string): string => text.replaceAll(/[\p{L}\d]+/gu, 'x');

const errorIn = (damages: readonly Damage[], text: string): DamageKind | null =>
  damages.find(([pattern]) => pattern.test(text))?.[1] ?? null;

/** `Mar-21` and `Juli-2026` have the form `Aa-0`. A single word has the form of words with as many letters. */
const formOf = (text: string): string =>
  /^\p{L}+$/u.test(text)
    ? text.replaceAll(/\p{Lu}/gu, 'A').replaceAll(/\p{Ll}/gu, 'a')
    : text
        .replaceAll(/\p{Lu}+/gu, 'A')
        .replaceAll(/\p{Ll}+/gu, 'a')
        .replaceAll(/\d+/g, '0');
