import escapeHtml from 'escape-html';

/** HTML that may stand in a mail. Only {@link markup} makes it, so no text gets there without being escaped. */
class Markup {
  constructor(readonly text: string) {}
}
export type { Markup };

/** Values that are false, null or undefined leave nothing. */
type Part = Markup | string | number | false | null | undefined | readonly Part[];

/** Writes HTML. It escapes every text among the values. */
export const markup = (literals: TemplateStringsArray, ...values: Part[]): Markup =>
  new Markup(String.raw({ raw: literals }, ...values.map(written)));

function written(part: Part): string {
  if (part instanceof Markup) return part.text;
  if (typeof part === 'string' || typeof part === 'number') return escapeHtml(String(part));
  return part ? part.map(written).join('') : '';
}
