import { createHmac, randomUUID } from 'node:crypto';
import { Pool } from 'undici';

/** Status 0: there was no response. */
export interface PartnerResponse {
  status: number;
  body: any;
}

export interface SignedCall {
  method: 'PUT' | 'POST';
  path: string;
  body: string;
  signature: string;
}

/** Douyin waits as long for codes. */
const timeoutMs = 8_000;

/** The value of `x-signature`, as docs/build/partners.md describes it. */
export function signatureOf(
  secret: string,
  { method, path, body }: Omit<SignedCall, 'signature'>,
  { time = Math.floor(Date.now() / 1_000), nonce = randomUUID() }: { time?: number; nonce?: string } = {},
): string {
  const digest = createHmac('sha256', secret).update(`${time}.${nonce}.${method} ${path}.${body}`).digest('hex');
  return `t=${time},n=${nonce},v1=${digest}`;
}

/** Whether a callback was signed with this secret. */
export function isSignedBy(secret: string, { signature, ...call }: SignedCall): boolean {
  const [, time = '', nonce = ''] = /^t=(\d+),n=([\w-]+),/.exec(signature) ?? [];
  return signature.split(',').includes(signatureOf(secret, call, { time: Number(time), nonce }).split(',')[2]!);
}

/** Calls the Partner API. */
export class PartnerClient {
  private readonly pool: Pool;

  constructor(
    origin: string,
    readonly name: string,
    readonly secret: string,
  ) {
    this.pool = new Pool(new URL(origin).origin, { headersTimeout: timeoutMs, bodyTimeout: timeoutMs });
  }

  /** @param path below the partner's orders */
  call(method: SignedCall['method'], path: string, body: object): Promise<PartnerResponse> {
    return this.send(this.signed(method, path, body));
  }

  signed(method: SignedCall['method'], path: string, body: object): SignedCall {
    const call = { method, path: `/v1/partners/${this.name}/orders/${path}`, body: JSON.stringify(body) };
    return { ...call, signature: signatureOf(this.secret, call) };
  }

  async send({ signature, ...call }: SignedCall): Promise<PartnerResponse> {
    try {
      const headers = { 'content-type': 'application/json', 'x-signature': signature };
      const { statusCode, body } = await this.pool.request({ ...call, headers });
      return { status: statusCode, body: await body.json() };
    } catch {
      return { status: 0, body: null };
    }
  }

  close(): Promise<void> {
    return this.pool.destroy();
  }
}
