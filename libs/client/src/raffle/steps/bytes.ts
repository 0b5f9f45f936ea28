export type Bytes = Uint8Array<ArrayBuffer>;

/** Gives the SHA-256 of bytes or of a text, in hex. */
export type Hash = (data: Bytes | string) => Promise<string>;

const encoder = new TextEncoder();
const pairs = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

export const utf8 = (text: string): Bytes => encoder.encode(text);
export const toHex = (bytes: Uint8Array): string => bytes.reduce((hex, byte) => hex + pairs[byte], '');

export function fromHex(hex: string): Bytes {
  const bytes = new Uint8Array(hex.length >> 1);
  for (let at = 0; at < bytes.length; at++) bytes[at] = Number.parseInt(hex.slice(2 * at, 2 * at + 2), 16);
  return bytes;
}

/** Values are hashed as text, so only one way to write their bytes may pass. */
export const isHex = (value: unknown): value is string => typeof value === 'string' && /^(?:[0-9a-f]{2})+$/.test(value);
export const is32Bytes = (value: unknown): value is string => isHex(value) && value.length === 64;

export const isHashOf = async (hash: Hash, wanted: string, hex: unknown): Promise<boolean> =>
  isHex(hex) && (await hash(fromHex(hex))) === wanted;
