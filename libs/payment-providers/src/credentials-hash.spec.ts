import { createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { expect, it } from '@jest/globals';
import { credentialsHashOf } from './credentials-hash.js';

const newKey = (): KeyObject => generateKeyPairSync('ed25519').publicKey;

it('the hash of credentials changes with a secret or a key, but not with a restart or a limit', () => {
  const key = newKey();
  const settings = { secret: 'a', publicKeys: [{ id: 'k', key }], limits: { perSecond: 25 } };
  const readAgain = createPublicKey(key.export({ format: 'pem', type: 'spki' }));
  const isSame = (changes: object): boolean =>
    credentialsHashOf({ ...settings, ...changes }) === credentialsHashOf(settings);
  expect(isSame({ secret: 'b' })).toBe(false);
  expect(isSame({ publicKeys: [{ id: 'k', key: newKey() }] })).toBe(false);
  expect(isSame({ publicKeys: [{ id: 'k', key: readAgain }], limits: { perSecond: 100 } })).toBe(true);
});
