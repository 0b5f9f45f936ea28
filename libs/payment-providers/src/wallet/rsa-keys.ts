import { createPrivateKey, createPublicKey, sign, verify, type KeyObject } from 'node:crypto';

/**
 * Reads an RSA key as the providers hand it out: as PEM, or as its bare base64 text. A certificate counts as the public key in it, and a
 * chain as its first certificate. Null: this is no such key.
 */
export function rsaKey(kind: 'private' | 'public', text: string): KeyObject | null {
  const [, label = ''] = /-----BEGIN ([A-Z0-9 ]+)-----/.exec(text) ?? [];
  const der = Buffer.from(text.split('-----END')[0]!.replaceAll(/-----[^-]+-----|\s/g, ''), 'base64');
  const attempts: (() => KeyObject)[] =
    kind === 'private'
      ? (['pkcs8', 'pkcs1'] as const).map((type) => () => createPrivateKey({ key: der, format: 'der', type }))
      : [
          () => createPublicKey({ key: der, format: 'der', type: 'spki' }),
          () => createPublicKey(`-----BEGIN CERTIFICATE-----\n${der.toString('base64')}\n-----END CERTIFICATE-----\n`),
        ];
  if (kind === 'public' && label.includes('PRIVATE')) return null;
  for (const attempt of attempts)
    try {
      const key = attempt();
      if (key.asymmetricKeyType === 'rsa') return key;
    } catch {
      // The key has another form.
    }
  return null;
}

/** Both providers sign with SHA-256 and RSA, in base64. */
export const signed = (text: string, key: KeyObject): string =>
  sign('sha256', Buffer.from(text), key).toString('base64');

/** Never throws. While the provider changes its key, there are two. */
export const isSignedBy = (keys: readonly KeyObject[], text: string | Buffer, signature: string): boolean =>
  keys.some((key) => verify('sha256', Buffer.from(text), key, Buffer.from(signature, 'base64')));
