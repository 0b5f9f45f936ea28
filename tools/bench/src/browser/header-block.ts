import { http2Headers } from './browser-headers.js';

/** Header compression (RFC 7541), as far as requests to nginx need it. Strings hold one byte per character. */

const byte = String.fromCharCode;
const staticTableLength = 61;
const staticNames: Readonly<Record<string, number>> = {
  ':authority': 1,
  ':method': 2,
  ':path': 4,
  ':scheme': 6,
  accept: 19,
  authorization: 23,
  'content-length': 28,
  'content-type': 31,
  'if-none-match': 41,
};
/** Entries 8 to 14 of the static table. */
const staticStatuses = [200, 204, 206, 304, 400, 404, 500];
/** The start of a literal field named `etag`, in Huffman code. */
const etagName = Buffer.from('00832a4737', 'hex');

function integer(value: number, prefixBits: number): string {
  const prefixMax = 2 ** prefixBits - 1;
  if (value < prefixMax) return byte(value);
  let encoded = byte(prefixMax);
  let rest = value - prefixMax;
  for (; rest >= 128; rest >>= 7) encoded += byte(128 + (rest % 128));
  return encoded + byte(rest);
}

const literal = (text: string): string => integer(text.length, 7) + text;
const nameOf = (name: string): string => (name in staticNames ? integer(staticNames[name]!, 4) : `\0${literal(name)}`);

const constant = Object.entries(http2Headers);
const storeConstant = constant.map(([name, value]) => byte(0x40) + literal(name) + literal(value)).join('');
const recallConstant = constant.map((_, nth) => byte(0x80 + staticTableLength + 1 + nth)).join('');

/**
 * Encodes these headers, followed by those that a browser always sends. `if-none-match` must come from {@link etagIn}.
 * @param isFirst whether this is the connection's first request, which fills the server's table
 */
export function encodeHeaders(headers: Readonly<Record<string, string>>, isFirst: boolean): string {
  let block = '';
  for (const [name, value] of Object.entries(headers))
    block += nameOf(name) + (name === 'if-none-match' ? value : literal(value));
  return block + (isFirst ? storeConstant : recallConstant);
}

/** nginx sends the status first, as an index or as three plain digits. */
export function statusIn(block: Buffer): number {
  return staticStatuses[block[0]! - 0x88] ?? Number(block.toString('latin1', 2, 5));
}

/** The ETag, still encoded, because it is only ever sent back. */
export function etagIn(block: Buffer): string | undefined {
  const found = block.indexOf(etagName);
  if (found === -1) return undefined;
  const at = found + etagName.length;
  return block.toString('latin1', at, at + 1 + (block[at]! & 0x7f));
}
