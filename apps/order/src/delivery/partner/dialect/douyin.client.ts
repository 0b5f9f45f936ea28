import { parseJson } from '@floodgate/payment-providers';
import type { OutboundClient } from '@floodgate/platform';
import { z } from 'zod';
import type { PartnerApi, Token, Tokens } from './dialect.js';

/** Douyin's errors for an invalid and for an expired token, and the same two in its newer list. */
const tokenErrors: ReadonlySet<number> = new Set([2_190_002, 2_190_008, 28_001_003, 28_001_008]);

const responseSchema = z.object({ data: z.looseObject({ error_code: z.int() }) });
const tokenSchema = z.object({ access_token: z.string().min(1), expires_in: z.int().positive() });

/** Douyin has answered with an error. The message has only its number, because Douyin's text could quote a code. */
export class DouyinError extends Error {
  override name = 'DouyinError';

  constructor(
    path: string,
    readonly number: number,
  ) {
    super(`Douyin has answered ${path} with error ${number}`);
  }
}

/** Calls the API of Douyin for one app. */
export class DouyinClient {
  constructor(
    private readonly api: PartnerApi,
    private readonly outbound: OutboundClient,
    private readonly tokens: Tokens,
  ) {}

  /** Returns `data` of the response. Renews the token only if Douyin refuses it, and then repeats the call once. */
  async call(path: string, body: object): Promise<unknown> {
    const tokenAfter = (refused?: string) => this.tokens.get(this.api, () => this.fetchToken(), refused);
    const token = await tokenAfter();
    try {
      return await this.post(path, body, { 'access-token': token });
    } catch (error) {
      if (!(error instanceof DouyinError && tokenErrors.has(error.number))) throw error;
      return this.post(path, body, { 'access-token': await tokenAfter(token) });
    }
  }

  private async fetchToken(): Promise<Token> {
    const { clientKey, secrets } = this.api;
    const body = { client_key: clientKey, client_secret: secrets[0], grant_type: 'client_credential' };
    const token = tokenSchema.safeParse(await this.post('/oauth/client_token/', body)).data;
    if (!token) throw new Error('Douyin has given no token');
    return { text: token.access_token, validSeconds: token.expires_in };
  }

  private async post(path: string, body: object, headers: Record<string, string> = {}): Promise<unknown> {
    const response = await this.outbound.request(new URL(path, this.api.url).href, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: JSON.stringify(body),
    });
    const data = responseSchema.safeParse(parseJson(response.body.toString('utf8'))).data?.data;
    if (!data) throw new Error(`Douyin has answered ${path} with status ${response.status}`);
    if (data.error_code !== 0) throw new DouyinError(path, data.error_code);
    return data;
  }
}
