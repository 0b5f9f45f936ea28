import { createHmac, hkdfSync } from 'node:crypto';
import { describe, expect, it } from '@jest/globals';
import { CodeCipher } from './code-cipher.js';

const secrets = {
  keys: [{ id: 'k1', secret: 'first-secret-of-the-tests' }],
  fingerprintSecret: 'fingerprint-of-the-tests',
};
const cipher = new CodeCipher(secrets);

describe('a stored code', () => {
  it('is decrypted to the original, and does not contain it in clear', () => {
    const row = cipher.seal(1, 'SECRET-ÄÖ-1');
    expect(cipher.open(1, row)).toBe('SECRET-ÄÖ-1');
    expect(Buffer.from(row.sealed, 'hex').toString('latin1')).not.toContain('SECRET');
  });

  it('is encrypted differently each time, with the same fingerprint', () => {
    const a = cipher.seal(1, 'same');
    const b = cipher.seal(1, 'same');
    expect([a.fingerprint === b.fingerprint, a.sealed === b.sealed]).toEqual([true, false]);
    expect(cipher.fingerprint('Same')).not.toBe(a.fingerprint);
  });

  it('has an HMAC-SHA-256 as its fingerprint, so that stored fingerprints stay valid', () => {
    const key = Buffer.from(hkdfSync('sha256', secrets.fingerprintSecret, '', 'floodgate code fingerprint', 32));
    for (const code of ['a', 'GUTSCHEIN-ÄÖÜ-€', 'x'.repeat(200)])
      expect(cipher.fingerprint(code)).toBe(createHmac('sha256', key).update(code).digest('hex').slice(0, 32));
  });

  it('never has the same nonce as another code', () => {
    const nonces = Array.from({ length: 2_000 }, () => cipher.seal(1, 'same').sealed.slice(0, 24));
    expect(new Set(nonces).size).toBe(nonces.length);
  });

  it('cannot be decrypted in another pool or as another row', () => {
    const row = cipher.seal(1, 'a');
    const other = cipher.seal(1, 'b');
    expect(() => cipher.open(2, row)).toThrow();
    expect(() => cipher.open(1, { ...row, fingerprint: other.fingerprint })).toThrow();
  });

  it('can be decrypted after the key was rotated, but not after it was removed', () => {
    const row = cipher.seal(1, 'old');
    const rotated = new CodeCipher({
      ...secrets,
      keys: [{ id: 'k2', secret: 'second-secret-of-the-tests' }, ...secrets.keys],
    });
    expect([rotated.open(1, row), rotated.seal(1, 'new').keyId, rotated.fingerprint('old')]).toEqual([
      'old',
      'k2',
      row.fingerprint,
    ]);
    expect(() =>
      new CodeCipher({ ...secrets, keys: [{ id: 'k2', secret: 'second-secret-of-the-tests' }] }).open(1, row),
    ).toThrow('no key k1');
  });
});
