/** How many products these items are. The variants of a product count as one. */
export const productCountOf = (items: readonly { product?: string | null | undefined }[]): number =>
  new Set(items.map((item) => item.product ?? item)).size;

/** An item's title, with the options that it lacks, such as the size. */
export function itemNameOf({
  title,
  options = [],
}: {
  title: string;
  options?: readonly { value: string }[] | undefined;
}): string {
  const words = new Set(title.split(/[\s,/()·-]+/));
  const lacking = options.filter(({ value }) => !words.has(value) && !(value.length > 3 && title.includes(value)));
  return lacking.length > 0 ? `${title} (${lacking.map(({ value }) => value).join(', ')})` : title;
}
