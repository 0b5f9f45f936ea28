import type { languageFiles } from '../languages/list.js';

/** The same keys as the English table, with texts of any content. */
export type SameKeys<Texts> = Texts extends (...values: infer Values) => infer Result
  ? (...values: Values) => Result extends string ? string : Result
  : Texts extends string
    ? string
    : { readonly [Key in keyof Texts]: SameKeys<Texts[Key]> };

/** What is translated as a whole. Everything else is a group of texts. */
type Text = string | readonly unknown[] | ((...values: never[]) => unknown);

/**
 * The paths, such as `pay.title`, at which a translation's type differs from the English text's. Extra keys are allowed, so that a new
 * built-in text cannot break a program that has its own table for the same section.
 */
export type TranslationErrors<Given, Texts, Path extends string> = Given extends Text
  ? Given extends SameKeys<Texts>
    ? never
    : Path
  : [Texts] extends [Text]
    ? Path
    : {
        [Key in keyof Given & string]-?: Key extends keyof Texts
          ? TranslationErrors<NonNullable<Given[Key]>, NonNullable<Texts[Key]>, `${Path}.${Key}`>
          : never;
      }[keyof Given & string];

type Files = typeof languageFiles;

type ErrorsOfFiles<Section extends string, Texts> = {
  [Tag in keyof Files]: Awaited<ReturnType<Files[Tag]['load']>> extends Record<Section, infer Given>
    ? TranslationErrors<Given, Texts, `${Tag}: ${Section}`>
    : never;
}[keyof Files];

/** The name of a section, if it is right in all files. Otherwise the compiler's message names the wrong keys. */
export type CheckedSection<Section extends string, Texts> = Section &
  NoInfer<[ErrorsOfFiles<Section, Texts>] extends [never] ? unknown : { wrong: ErrorsOfFiles<Section, Texts> }>;
