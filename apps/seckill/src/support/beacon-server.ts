import { createHash } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { LocalServer } from '@floodgate/platform/testing';
import { bls12_381 as bls } from '@noble/curves/bls12-381.js';
import type { BeaconChain } from '../beacon/beacon-chain.js';

const { shortSignatures } = bls;
const secret = new Uint8Array(32).fill(7);

/** A drand chain for tests. The tests have its secret key, so they can sign any round. */
export const testChain: BeaconChain = {
  hash: 'c4'.repeat(32),
  public_key: shortSignatures.getPublicKey(secret).toHex(true),
  period: 1,
  genesis_time: 1_700_000_000,
  schemeID: 'bls-unchained-g1-rfc9380',
};

/** A correctly signed round, as a drand server returns it. */
export function signedRound(round: number): { round: number; randomness: string; signature: string } {
  const number = Buffer.alloc(8);
  number.writeBigUInt64BE(BigInt(round));
  const message = new Uint8Array(createHash('sha256').update(number).digest());
  const signature = shortSignatures
    .sign(shortSignatures.hash(message, 'BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_'), secret)
    .toHex(true);
  return { round, randomness: createHash('sha256').update(signature, 'hex').digest('hex'), signature };
}

/** A simulated drand server on this machine, which publishes {@link testChain}. */
export class BeaconServer extends LocalServer {
  /** The rounds that were requested. */
  readonly asked: number[] = [];
  /** Returns the response for a round. Undefined means 404, as for a round that is not published yet. */
  answer: (round: number) => object | 'silent' | 'hung-up' | undefined = signedRound;

  static start(): Promise<BeaconServer> {
    return new BeaconServer().listen();
  }

  get url(): string {
    return this.origin;
  }

  protected serve(request: IncomingMessage, _body: Buffer, response: ServerResponse): void {
    const [, chain, round] = /^\/([0-9a-f]+)\/public\/(\d+)$/.exec(request.url ?? '') ?? [];
    if (round) this.asked.push(Number(round));
    const result = chain === testChain.hash ? this.answer(Number(round)) : undefined;
    if (result === 'hung-up') request.socket.destroy();
    if (typeof result === 'string') return;
    response.writeHead(result ? 200 : 404, { 'content-type': 'application/json' }).end(JSON.stringify(result ?? {}));
  }
}
