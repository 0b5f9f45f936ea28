import { because, type Why } from '@floodgate/contracts';
import {
  columnName,
  ColumnProfile,
  headingOf,
  headingsIn,
  skipRuleOf,
  wordsOf,
  type SkipRule,
} from '@floodgate/contracts/tables';
import { ignoredMax, type Column, type ListShape } from './list-reader.js';

/** What each column under one header is for: a value of the list, a reason to skip the row, or nothing. */
export class ColumnMap {
  /** The position of each wanted column, -1 if it is absent. */
  readonly positions: number[] = [];
  private readonly skipRules: (readonly [at: number, rule: SkipRule])[];
  private readonly profiles: (readonly [at: number, profile: ColumnProfile])[] = [];

  /** @param ignored gets the columns that are not wanted */
  constructor(
    { columns, states }: ListShape,
    readonly headings: readonly string[],
    ignored = new Map<string, ColumnProfile>(),
  ) {
    for (const column of columns)
      this.positions.push(candidatesFor(column, headings).find((at) => !this.positions.includes(at)) ?? -1);
    this.skipRules = headings.flatMap((heading, at) => {
      const rule = states && skipRuleOf(states, heading, this.positions.includes(at));
      return rule ? [[at, rule] as const] : [];
    });
    for (const [at, heading] of headings.entries()) {
      if (heading === '' || this.positions.includes(at)) continue;
      if (!ignored.has(heading) && ignored.size < ignoredMax) ignored.set(heading, new ColumnProfile(heading));
      if (ignored.has(heading)) this.profiles.push([at, ignored.get(heading)!]);
    }
  }

  /** The cells of the wanted columns, or why the row is skipped. */
  read(cells: readonly string[]): string[] | Why {
    for (const [at, rule] of this.skipRules) {
      const reason = rule(cells[at] ?? '');
      if (reason) return because(reason, { column: this.headings[at]!.slice(0, 100) });
    }
    for (const [at, profile] of this.profiles) profile.add(cells[at] ?? '');
    return this.positions.map((at) => (at < 0 ? '' : (cells[at] ?? '')));
  }
}

/** The positions of the headings that name a column, the best first. */
export function candidatesFor({ rule, title }: Column, headings: readonly string[]): number[] {
  const matching = (fits: (heading: string) => boolean): number[] =>
    headings.flatMap((heading, at) => (fits(heading) ? at : []));
  if (title !== undefined) return matching((heading) => columnName(heading) === columnName(title));
  const known = headingsIn(rule.headings);
  // `Tracking` is a better match than `Tracking (return)`.
  const rankOf = (at: number): number =>
    known.indexOf(headingOf(headings[at]!)) + (known.includes(columnName(headings[at]!)) ? 0 : known.length);
  const named = matching((heading) => known.includes(headingOf(heading))).toSorted((a, b) => rankOf(a) - rankOf(b));
  const longer = matching((heading) => rule.longer?.test(wordsOf(heading)) ?? false);
  return named.length > 0 ? named : longer;
}
