/** The size of the drawing, in its own units. */
export const width = 600;
export const height = 160;

/** The next round number, for the top of the scale: 1, 2 or 5 with zeros. */
export function scaleFor(most: number): number {
  const unit = 10 ** Math.floor(Math.log10(Math.max(1, most)));
  return [1, 2, 5, 10].map((by) => by * unit).find((top) => top >= most)!;
}

/** The points of a curve for SVG. The latest second is at the right edge. */
export const pointsOf = (values: readonly number[], seconds: number, top: number): string =>
  values
    .map((value, index) => {
      const x = width - ((values.length - 1 - index) / (seconds - 1)) * width;
      return `${x.toFixed(1)},${(height - (Math.min(value, top) / top) * height).toFixed(1)}`;
    })
    .join(' ');
