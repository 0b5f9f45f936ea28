import { createHash } from 'node:crypto';
import { parentPort, workerData } from 'node:worker_threads';
import { bls12_381 as bls } from '@noble/curves/bls12-381.js';

// Checks the signature of one drand round. The signature is a BLS signature on G1 (RFC 9380) of the SHA-256 of the round's number.
const { publicKey, round, signature } = workerData as { publicKey: string; round: number; signature: string };
const bytes = (hex: string): Uint8Array => Uint8Array.from(Buffer.from(hex, 'hex'));
const number = Buffer.alloc(8);
number.writeBigUInt64BE(BigInt(round));
const digest = Uint8Array.from(createHash('sha256').update(number).digest());
const message = bls.shortSignatures.hash(digest, 'BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_');
let isSigned = false;
try {
  isSigned = bls.shortSignatures.verify(bytes(signature), message, bytes(publicKey));
} catch {
  // The signature is invalid, because its bytes are not a point of the curve.
}
parentPort?.postMessage(isSigned);
