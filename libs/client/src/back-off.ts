/**
 * A pause that starts at `firstMs` and grows with each earlier try. It isn't the platform's back-off or a library's,
 * because this package has no dependencies.
 */
export const backOffMs = (tries: number, firstMs: number, maxMs = 30_000, factor = 2): number =>
  Math.min(firstMs * factor ** tries, maxMs);
