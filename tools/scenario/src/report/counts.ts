/** How often each word occurs. */
export function count(words: readonly string[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const word of words) counts[word] = (counts[word] ?? 0) + 1;
  return counts;
}

/** The sum of each field. */
export function add<Field extends string>(all: readonly Record<Field, number>[]): Record<Field, number> {
  const sums = {} as Record<Field, number>;
  for (const one of all) for (const field in one) sums[field] = (sums[field] ?? 0) + one[field];
  return sums;
}

export const number = (value: number): string => value.toLocaleString('en-GB');

/** The counts as text, the largest first. */
export const bySize = (counts: Record<string, number>): string =>
  Object.entries(counts)
    .toSorted((a, b) => b[1] - a[1])
    .map(([word, times]) => `${word} ${number(times)}`)
    .join(', ');
