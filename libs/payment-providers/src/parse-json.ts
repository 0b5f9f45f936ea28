const utf8 = new TextDecoder('utf-8', { fatal: true });

/** Undefined if this is not JSON, or if the bytes are not UTF-8. Every schema refuses undefined. */
export function parseJson(content: string | Uint8Array): unknown {
  try {
    return JSON.parse(typeof content === 'string' ? content : utf8.decode(content));
  } catch {
    return undefined;
  }
}
