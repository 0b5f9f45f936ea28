import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/**
 * The decoder for a text file. A byte-order mark wins over `encoding`, and invalid bytes become U+FFFD.
 * @param start at least the first three bytes of the file
 */
export const decoderFor = (start: Uint8Array, encoding: string): InstanceType<typeof TextDecoder> =>
  new TextDecoder(getBOMEncoding(start) ?? encoding);
