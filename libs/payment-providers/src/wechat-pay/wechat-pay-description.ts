/** WeChat Pay's pages name a length of 127, but not always its unit, so this counts bytes. */
const bytesMax = 127;

/**
 * A merchant's text as WeChat Pay takes it. Its API refuses characters of four bytes, such as emoji. Line breaks and backticks would break
 * the lines of the bill, which repeats the text.
 */
export function cleanDescription(text: string): string {
  const clean = text.replaceAll(/[\u{10000}-\u{10FFFF}\p{C}\p{Variation_Selector}\s`]+/gu, ' ').trim();
  const { read } = new TextEncoder().encodeInto(clean, new Uint8Array(bytesMax));
  return clean.slice(0, read).trimEnd();
}
