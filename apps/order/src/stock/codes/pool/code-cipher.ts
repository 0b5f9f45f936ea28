import { KeyedHash, TextCipher, type CipherKey } from '@floodgate/platform';

/**
 * `keys`: the first one encrypts, all of them decrypt. `fingerprintSecret` must never change, because stored codes
 * would then look new.
 */
export interface CodeSecrets {
  keys: readonly CipherKey[];
  fingerprintSecret: string;
}

/**
 * A stored code, encrypted with AES-256-GCM. The encryption includes the pool and the fingerprint, so the text cannot
 * be moved to another row. `fingerprint` and `sealed` are in hex, as the SQL statements expect.
 */
export interface SealedCode {
  fingerprint: string;
  keyId: string;
  sealed: string;
}

/** 128 bits of the HMAC: a collision among 10^12 codes is less likely than a disk failure. */
const fingerprintBytes = 16;

/** The only place that encrypts and decrypts redemption codes. */
export class CodeCipher {
  private readonly texts: TextCipher;
  private readonly hashes: KeyedHash;

  constructor({ keys, fingerprintSecret }: CodeSecrets) {
    this.texts = new TextCipher(keys, 'floodgate code at rest', 'CODE_KEYS');
    this.hashes = new KeyedHash(fingerprintSecret, 'floodgate code fingerprint');
  }

  fingerprint(code: string): string {
    return this.hashes.of(code).slice(0, 2 * fingerprintBytes);
  }

  seal(poolId: number, code: string, fingerprint = this.fingerprint(code)): SealedCode {
    const { keyId, sealed } = this.texts.seal(code, `${poolId}:${fingerprint}`);
    return { fingerprint, keyId, sealed: sealed.toString('hex') };
  }

  /** Throws, without quoting any content, if the key is no longer configured or the row was changed. */
  open(poolId: number, { fingerprint, keyId, sealed }: SealedCode): string {
    return this.texts.open({ keyId, sealed: Buffer.from(sealed, 'hex') }, `${poolId}:${fingerprint}`);
  }
}
