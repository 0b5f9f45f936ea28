/**
 * Makes text that others have written (titles, errors, message bodies) safe for a terminal: control characters, which could move the cursor
 * or change colours, become question marks. Line breaks become spaces, so that a row stays on one line.
 */
export function plainText(text: string): string {
  // Control characters (C0 and C1), and those that change the direction of writing.
  return text.replaceAll(/\r\n|[\n\r\t\u2028\u2029]/g, ' ').replaceAll(/[\p{Cc}\p{Bidi_Control}]/gu, '?');
}

/** One JSON document with a line break. Escapes control characters that JSON allows but a terminal would interpret. */
export function jsonText(value: unknown, indent = 2): string {
  return `${JSON.stringify(value, null, indent).replaceAll(/[\u007f-\u009f]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)}\n`;
}

/** A number with its noun: `1 line`, `2000 lines`. Digits aren't grouped, because scripts read the output. */
export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;
