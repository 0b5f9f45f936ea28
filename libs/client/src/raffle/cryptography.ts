// The entry `@floodgate/client/cryptography`: what a check needs to call a raffle proven. It is large, so load it only for a check.
import { bls12_381 as bls } from '@noble/curves/bls12-381.js';

export { sha256 } from '@noble/hashes/sha2.js';
export { checkTimeStamp } from './time-stamp/time-stamp.js';

/** Verifies a signature of drand's scheme `bls-unchained-g1-rfc9380`. */
export function isSigned(signature: Uint8Array, message: Uint8Array, publicKey: Uint8Array): boolean {
  const point = bls.shortSignatures.hash(message, 'BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_');
  return bls.shortSignatures.verify(signature, point, publicKey);
}
