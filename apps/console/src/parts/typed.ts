/** A whole number from 1 to `max` as somebody has typed it, or null. */
export function countIn(text: string, max: number): number | null {
  const digits = text.normalize('NFKC').trim();
  return /^[1-9]\d*$/.test(digits) && Number(digits) <= max ? Number(digits) : null;
}

/** The lines of a text that are not empty, with their numbers from 1. */
export const linesIn = (text: string): { number: number; text: string }[] =>
  text
    .split('\n')
    .map((line, at) => ({ number: at + 1, text: line.trim() }))
    .filter((line) => line.text !== '');
