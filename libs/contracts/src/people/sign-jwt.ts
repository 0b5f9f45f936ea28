import { createHmac, type KeyObject } from 'node:crypto';

/** Signs an HS256 token. `jose` signs only asynchronously, and load generators sign a token for each buyer between two requests. */
export function signJwt(claims: object, key: string | KeyObject, header: { typ?: string; kid?: string } = {}): string {
  const text = `${encode({ alg: 'HS256', typ: 'JWT', ...header })}.${encode(claims)}`;
  return `${text}.${createHmac('sha256', key).update(text).digest('base64url')}`;
}

const encode = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');
