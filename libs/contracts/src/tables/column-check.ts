/** What a program did to a value, as the end of a sentence. It never quotes the value, which may be secret. */
export const damageTexts = {
  changed: 'is a number that a spreadsheet has changed: format the column as text, and enter the values again',
  date: 'is a date that a spreadsheet may have made from it: format the column as text, and enter the values again',
  encoding: 'is in another encoding: save the file as UTF-8, or name its charset',
  empty: 'is empty: a program has written a word or a dash for a missing value',
  error: 'is a spreadsheet error, not a value',
  below: 'is a total or a note, not a value',
  noBreakSpace: 'contains a no-break space, which nobody can type: use a plain one',
  quoted: 'is wrapped in quotes or brackets: remove them',
} as const;
export type DamageKind = keyof typeof damageTexts;

type Damage = readonly [pattern: RegExp, kind: DamageKind];

/** Rejected in every column. */
const certain: readonly Damage[] = [
  [/\uFFFD/, 'encoding'],
  [/^[+-]?(?:\d+[.,]\d*E[+-]?|\dE\+)\d{1,3}$|^\d{1,3}(?:[\u00A0\u202F]\d{3})+(?:[.,]\d*)?$/i, 'changed'],
  [/^#(?:N\/A|NV|Н\/Д|#{2,}|[\p{L}\d/]+[!?])$|^Err:\d{3}$/u, 'error'],
  [/^(?:(?:grand |sub)?total|sum(?:me)?|gesamt(?:summe)?|итого|[合总]计)(?:[:： ]+[\d.,]*)?$|^[-=+|]{3,}$/i, 'below'],
  [/^(?:null|none|nan|n\/a|undefined|\\N|[\p{P}\p{Sm}\p{Sk}\p{Z}]+)$/iu, 'empty'],
  [/[\u00A0\u202F]/, 'noBreakSpace'],
  [/^(?:['“„«‘]|[{[(]["']).*['”“»’}\])]$/, 'quoted'],
];

/** Rejected unless the column has a sound value of the same form: `123.456.789` is a code beside `012.345.678`. */
const suspect: readonly Damage[] = [
  [/^\d+[.,]0+$|^[1-9]\d{0,2}([.,'’ ])\d{3}(?:\1\d{3})*(?:[.,]\d\d)?$/, 'changed'],
  [/^(?:[0-3]?\d([./])[0-3]?\d\1(?:19|20)\d\d|[0-3]?\d(?:-|\. )\p{Lu}\p{Ll}{2})$/u, 'date'],
];

/** Matches most codes and none of the patterns above, which would be slow for a million values. */
const ordinary = /^(?!\d\d?-\D{3}$)[A-Za-z_-]*\d[\w-]*$/;
/** Spreadsheets keep 15 digits of a number, and write zeros for the rest. */
const longNumber = /^[1-9]\d{15,}$/;
const roundedNumber = /^[1-9]\d{14}0+$/;
/** Fewer zeros than this, over all long numbers of a column, may be chance. */
const roundedZerosMin = 3;
/** This many values show what a column contains. */
export const sampleValues = 500;

/** Recognizes values that a program has changed or added, so that nobody pays for a code that can't work. */
export class ColumnCheck {
  private readonly soundForms: ReadonlySet<string>;
  private readonly isRounded: boolean;
  private readonly rejectsWords: boolean;

  /**
   * @param values the first values of the column
   * @param holdsCodes any text can be a code, so only its spaces set a note such as `Exported by Ann` apart
   */
  constructor(values: readonly string[], { holdsCodes = false } = {}) {
    const sample = values.slice(0, sampleValues).filter((text) => text !== '');
    this.soundForms = new Set(sample.filter((text) => !damageIn([...certain, ...suspect], text)).map(formOf));
    const long = sample.filter((text) => longNumber.test(text));
    const zeros = long.reduce((sum, { length }) => sum + length - 15, 0);
    this.isRounded = zeros >= roundedZerosMin && long.every((text) => roundedNumber.test(text));
    this.rejectsWords = holdsCodes && sample.filter((text) => text.includes(' ')).length * 2 < sample.length;
  }

  /** Returns how a value is damaged, or null if it is sound. */
  errorOf(text: string): DamageKind | null {
    if (this.isRounded && roundedNumber.test(text)) return 'changed';
    if (ordinary.test(text)) return null;
    const suspicion = damageIn(suspect, text);
    const damage = damageIn(certain, text) ?? (suspicion && !this.soundForms.has(formOf(text)) ? suspicion : null);
    return damage ?? (this.rejectsWords && text.includes(' ') && /[^A-Z\d -]|^- /.test(text) ? 'below' : null);
  }
}

const damageIn = (damages: readonly Damage[], text: string): DamageKind | null =>
  damages.find(([pattern]) => pattern.test(text))?.[1] ?? null;

/** `21-Mar` and `47-Xyz` both have the form `0-a`. */
const formOf = (text: string): string => text.replaceAll(/\p{L}+/gu, 'a').replaceAll(/\d+/g, '0');
