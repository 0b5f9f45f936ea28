import { createHash, KeyObject } from 'node:crypto';

/** Identifies a provider's settings without revealing them. Limits of calls are left out, because no check depends on them. */
export function credentialsHashOf(settings: object): string {
  const text = JSON.stringify(settings, (name, value: unknown) => {
    if (name === 'limits') return undefined;
    return value instanceof KeyObject ? value.export({ format: 'jwk' }) : value;
  });
  return createHash('sha256').update(text).digest('base64url');
}
