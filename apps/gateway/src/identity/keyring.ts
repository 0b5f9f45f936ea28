import { createHmac, createSecretKey, type KeyObject } from 'node:crypto';
import { signJwt } from '@floodgate/contracts/sign-jwt';
import { isSignedBy, sign } from './signature.js';

interface NamedKey {
  id: string;
  key: KeyObject;
}

/**
 * The keys of one purpose, derived from one or two secrets. The first signs; all are accepted. Signed texts contain the
 * key's short id, so that only one key must be tried.
 */
export class Keyring {
  private readonly keys: readonly [NamedKey, ...NamedKey[]];

  /** @param purpose different purposes get different keys from the same secret */
  constructor(secrets: readonly string[], purpose: string) {
    const [first, ...others] = secrets.map((secret) => ({
      id: derive(secret, `${purpose} id`).toString('base64url').slice(0, 6),
      key: createSecretKey(derive(secret, purpose)),
    }));
    if (!first) throw new Error(`no secret for ${purpose}`);
    this.keys = [first, ...others];
  }

  /** Id of the key that signs now. */
  get currentId(): string {
    return this.keys[0].id;
  }

  /** Signs with the current key. */
  sign(text: string): string {
    return sign(text, this.keys[0].key);
  }

  /** A token that is signed with the current key, and names it in its header. */
  signJwt(claims: object, typ: string): string {
    return signJwt(claims, this.keys[0].key, { typ, kid: this.currentId });
  }

  has(id: string): boolean {
    return this.keys.some((one) => one.id === id);
  }

  /** Signs with the key of this id. @throws Error if it is unknown */
  signBy(id: string, text: string): string {
    const named = this.keys.find((one) => one.id === id);
    if (!named) throw new Error('there is no key of this name');
    return sign(text, named.key);
  }

  /** Whether the key of this id is known and has signed the text. */
  hasSigned(id: string, text: string, signature: string): boolean {
    const named = this.keys.find((one) => one.id === id);
    return named !== undefined && isSignedBy(named.key, text, signature);
  }
}

const derive = (secret: string, label: string): Buffer =>
  createHmac('sha256', Buffer.from(secret, 'utf8')).update(label).digest();
