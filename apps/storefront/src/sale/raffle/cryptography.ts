// Loaded only for a check. It needs no web cryptography, which pages without https lack.
import { bls12_381 as bls } from '@noble/curves/bls12-381.js';

export { sha256 } from '@noble/hashes/sha2.js';

/** Verifies a signature of drand's scheme `bls-unchained-g1-rfc9380`. */
export function isSigned(signature: Uint8Array, message: Uint8Array, publicKey: Uint8Array): boolean {
  const point = bls.shortSignatures.hash(message, 'BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_');
  return bls.shortSignatures.verify(signature, point, publicKey);
}
