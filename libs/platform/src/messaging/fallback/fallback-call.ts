import type { MessageName, QueueName } from '@floodgate/contracts';
import { TextCipher } from '../../encryption/text-cipher.js';
import type { Envelope } from '../message-codec.js';

export const fallbackPath = '/fallback';
/** The largest message that the broker takes, too. */
export const callBytesMax = 16 * 1_048_576;
/** A recorded call cannot be sent again after this time. So the clocks of the services must not differ by more. */
export const callValidMs = 60_000;

/** What one service sends to another by HTTP. `json` is the body that the broker would carry. */
export type Call =
  | { kind: 'request'; name: string; json: string; origin: Pick<Envelope, 'requestId' | 'traceparent'> }
  | { kind: 'message'; queue: QueueName; name: MessageName; json: string; envelope: Envelope }
  /** Asks whether the service is ready, and has no broker either. */
  | { kind: 'outage' };

/** `isOutage`: a server is down, so the call itself is not at fault. */
export type Reply = { value: unknown } | { error: string; isOutage: boolean };

/**
 * Encrypts calls and replies. They have personal data and codes, and the internal listeners have no TLS. A text that can be decrypted also
 * proves that its sender has the secret.
 */
export class CallCipher {
  private readonly cipher: TextCipher;
  private readonly keyIds: string[];

  constructor(secrets: readonly string[], namespace: string) {
    this.keyIds = secrets.map((_, at) => String(at));
    const keys = secrets.map((secret, at) => ({ id: String(at), secret }));
    this.cipher = new TextCipher(keys, `fallback ${namespace}`, 'FALLBACK_SECRET');
  }

  sealCall(call: Call): Buffer {
    return this.cipher.seal(JSON.stringify({ ...call, sentAtMs: Date.now() }), 'call').sealed;
  }

  /** Null: the call has another secret, was changed, or is too old. */
  openCall(sealed: Buffer): Call | null {
    const call = this.open(sealed, 'call') as (Call & { sentAtMs: number }) | null;
    return call && Math.abs(Date.now() - call.sentAtMs) <= callValidMs ? call : null;
  }

  sealReply(reply: Reply, call: Buffer): Buffer {
    return this.cipher.seal(JSON.stringify(reply), replyTo(call)).sealed;
  }

  /** Null: it is not the reply to this call. */
  openReply(sealed: Buffer, call: Buffer): Reply | null {
    return this.open(sealed, replyTo(call)) as Reply | null;
  }

  private open(sealed: Buffer, place: string): unknown {
    for (const keyId of this.keyIds) {
      try {
        return JSON.parse(this.cipher.open({ keyId, sealed }, place));
      } catch {
        // The other secret may fit.
      }
    }
    return null;
  }
}

/** A call ends with its authentication tag, which no other call has. */
const replyTo = (call: Buffer): string => `reply ${call.subarray(-16).toString('hex')}`;
