import { hash, timingSafeEqual } from 'node:crypto';

const digest = (text: string): Buffer => hash('sha256', text, 'buffer');

/**
 * Whether an `Authorization` header has one of these tokens. The duration reveals nothing: it compares digests, which have a constant
 * length, and always compares all of them.
 */
export function hasBearerToken(authorization: string | undefined, tokens: readonly string[]): boolean {
  const given = digest(authorization ?? '');
  return tokens.map((token) => timingSafeEqual(given, digest(`Bearer ${token}`))).includes(true);
}
