/** Longer rows are rejected, so that a file without line breaks, or with an unclosed quote, needs little memory. */
export const rowCharactersMax = 65_536;

/** Splits a stream of text into lines. Unlike `readline`, it limits their length and runs in browsers. */
export class LineSplitter {
  private rest = '';

  /** @returns the lines that end in this text. One that is too long may be cut off, but still exceeds the limit. */
  push(text: string, isLast: boolean): string[] {
    // A CR at the very end may be the first half of a CRLF. DOS programs end a file with the character 0x1A.
    // oxlint-disable-next-line no-control-regex
    const lines = (this.rest + text).split(isLast ? /\r\n|[\r\n\u001A]/ : /\r\n|[\n\u001A]|\r(?!$)/);
    const rest = isLast ? '' : lines.pop()!;
    this.rest = rest.length > rowCharactersMax + 2 ? rest.slice(-rowCharactersMax - 2) : rest;
    return lines;
  }
}
