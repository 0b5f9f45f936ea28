import { createHash, randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { LocalServer } from '@floodgate/platform/testing';

const tokenSeconds = 7_200;
/** For so long a token stays valid after the next one was fetched, and a `verify_token` gets its first response. */
const graceSeconds = 300;

/** A voucher in Douyin's books. `code` is empty until Douyin has got it. */
export interface Certificate {
  readonly id: string;
  code: string;
  state: 'unused' | 'settled' | 'refunded';
  /** The store of each call that has settled it. */
  readonly settledAt: string[];
}

/**
 * Douyin's side of third-party codes, as its documentation describes it: its books of vouchers, its signed calls, and its API for tokens,
 * late codes and settlements. The numbers of the errors for an unknown store or code are made up.
 */
export class FakeDouyin extends LocalServer {
  readonly clientKey = 'aw-fake';
  readonly secret = 'the-secret-of-douyin';
  readonly storeId = '7569000000000000001';
  /** The results of issues that were sent to the API. */
  readonly results: unknown[] = [];
  /** All tokens that were fetched, the oldest first. */
  readonly tokens: { text: string; endsAt: number }[] = [];
  /** The paths of all requests to the API. */
  readonly requests: string[] = [];
  /** `away`: status 503. `busy`: an error that asks for a retry. `loses-answers`: it settles, and then breaks the connection. */
  trouble: 'away' | 'busy' | 'loses-answers' | null = null;
  /** How often a settlement came while another one of the same order was under way, which Douyin forbids. */
  overlaps = 0;
  /** The clock of the API. Tests move it. */
  seconds = 0;
  private readonly orders = new Map<string, Certificate[]>();
  private readonly verified = new Map<string, { atSeconds: number; answer: object }>();
  private readonly verifying = new Set<string>();

  /** @returns the address of its API */
  async start(): Promise<string> {
    await this.listen();
    return this.origin;
  }

  signed(partner: string, call: string, content: object, { secret = this.secret, atMs = Date.now() } = {}) {
    const body = JSON.stringify(content);
    const text = `${secret}&client_key=${this.clientKey}&timestamp=${atMs}&http_body=${body}`;
    return {
      method: 'POST',
      url: `/v1/partners/${partner}/calls/${call}?timestamp=${atMs}&sign=old&client_key=${this.clientKey}`,
      headers: { 'content-type': 'application/json', 'x-life-sign': createHash('sha256').update(text).digest('hex') },
      body,
    };
  }

  /** Records a paid order. `codes` are those that Douyin has got, with an empty text for each missing one. */
  record(orderId: string, codes: readonly string[]): Certificate[] {
    const certificates = codes.map((code): Certificate => ({ id: randomUUID(), code, state: 'unused', settledAt: [] }));
    this.orders.set(orderId, certificates);
    return certificates;
  }

  /** Records the response to a refund. A refusal counts only with a reason and the missing codes; otherwise Douyin refunds after a day. */
  recordRefund(requested: readonly Certificate[], response: any): 'allowed' | 'refused' | 'allowed after a day' {
    const codeOf = ({ id, code }: Certificate): string =>
      code || response.certificate?.find((one: any) => one.certificate_id === id)?.code;
    const isRefused = response.error_code === 0 && response.result === 2 && response.reason && requested.every(codeOf);
    for (const one of requested) Object.assign(one, isRefused ? { code: codeOf(one) } : { state: 'refunded' });
    if (isRefused) return 'refused';
    return response.error_code === 0 && response.result === 1 ? 'allowed' : 'allowed after a day';
  }

  /** Only the two newest tokens are valid, and the older one only for five more minutes. */
  newToken(): string {
    const older = this.tokens.at(-2);
    const old = this.tokens.at(-1);
    if (older) older.endsAt = this.seconds;
    if (old) old.endsAt = Math.min(old.endsAt, this.seconds + graceSeconds);
    this.tokens.push({ text: `clt.${randomUUID()}`, endsAt: this.seconds + tokenSeconds });
    return this.tokens.at(-1)!.text;
  }

  protected async serve(request: IncomingMessage, content: Buffer, response: ServerResponse): Promise<void> {
    const body = JSON.parse(content.toString());
    const { url: path = '', headers } = request;
    this.requests.push(path);
    if (this.trouble === 'away') return void response.writeHead(503).end();
    const data = await this.respond(path, headers['access-token'], body);
    if (this.trouble === 'loses-answers' && path.endsWith('/verify/')) response.destroy();
    else response.end(JSON.stringify({ data }));
  }

  private async respond(path: string, given: unknown, body: any): Promise<object> {
    if (path === '/oauth/client_token/')
      return body.client_key === this.clientKey && body.client_secret === this.secret
        ? { error_code: 0, access_token: this.newToken(), expires_in: tokenSeconds }
        : { error_code: 10_013 };
    const token = this.tokens.find(({ text }) => text === given);
    if (!token) return { error_code: 2_190_002 };
    if (token.endsAt <= this.seconds) return { error_code: 2_190_008 };
    if (this.trouble === 'busy') return { error_code: 2_100_004 };
    if (path === '/goodlife/v1/fulfilment/certificate/verify/') return this.verifyAlone(body);
    if (path !== '/goodlife/v1/fulfilment/create/callback/') return { error_code: 28_001_017 };
    this.results.push(body);
    return { error_code: 0 };
  }

  private async verifyAlone(body: any): Promise<object> {
    if (this.verifying.has(body.order_id)) this.overlaps++;
    this.verifying.add(body.order_id);
    // Lets requests that were sent at the same time arrive.
    await nextTurn();
    await nextTurn();
    this.verifying.delete(body.order_id);
    return this.verify(body);
  }

  private verify({ verify_token: key, poi_id: storeId, order_id: orderId, codes }: any): object {
    if (!key || storeId !== this.storeId || !this.orders.has(orderId)) return { error_code: 2_100_005 };
    const earlier = this.verified.get(key);
    if (earlier && this.seconds < earlier.atSeconds + graceSeconds) return earlier.answer;
    const results = codes.map((code: string) => {
      const certificate = this.orders.get(orderId)!.find((one) => one.code === code);
      if (certificate?.state !== 'unused') return { code, result: certificate?.state === 'settled' ? 1_208 : 1 };
      certificate.state = 'settled';
      certificate.settledAt.push(storeId);
      return { code, result: 0, certificate_id: certificate.id };
    });
    const response = { error_code: 0, verify_results: results };
    this.verified.set(key, { atSeconds: this.seconds, answer: response });
    return response;
  }
}
