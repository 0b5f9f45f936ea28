import { createLogger } from '@floodgate/platform';
import { z } from 'zod';
import { parseJson } from '../parse-json.js';
import { PaymentRefusedError, ProviderUnavailableError } from '../payment-provider.js';
import { WalletHttp, type HttpCall } from '../wallet/wallet-http.js';
import QuickLRU from 'quick-lru';

/** WeChat answers errors with the status 200 and an `errcode`. */
const responseSchema = z.object({
  errcode: z.int().default(0),
  openid: z.string().min(1).optional(),
  access_token: z.string().optional(),
});
/** The code is unknown, used or older than five minutes. Another login makes a new one. */
const spentCodes = new Set([40_029, 40_163, 42_003]);
/** WeChat is busy, or gets too many calls. */
const passingErrors = new Set([-1, 45_011]);
const wrongSecret = 'WECHAT_PAY_APP_SECRET is not the secret of this app';
const causes: Readonly<Record<number, string>> = {
  40_001: wrongSecret,
  40_013: 'WeChat does not know the app in WECHAT_PAY_APP_ID',
  40_125: wrongSecret,
};

/** WeChat's error, with the setting that causes it if that is known. */
export const loginErrorText = (errcode: number): string =>
  `error ${errcode}${causes[errcode] ? `: ${causes[errcode]}` : ''}`;
export const isWrongSetting = (errcode: number): boolean => errcode in causes;

/** The browser inside WeChat can pay only for an identified buyer: https://developers.weixin.qq.com/doc/service/guide/h5/auth.html */
export class WechatLogin {
  private readonly log = createLogger('wechat-login');
  private readonly http: WalletHttp;
  /** Payments whose buyers this instance has sent to a second login. Without it, a page would go there and back for ever. */
  private readonly repeated = new QuickLRU<string, true>({ maxSize: 10_000, maxAge: 300_000 });

  constructor(private readonly settings: { appId: string; appSecret: string; loginUrl: string; identityUrl: string }) {
    this.http = new WalletHttp('wechat', settings.identityUrl, { perSecond: 200, perEndpoint: 200 });
  }

  /** Where WeChat identifies the buyer without a question, and sends them back with a `code`. */
  address(returnTo: string): string {
    const { appId, loginUrl } = this.settings;
    // WeChat demands this order of the parameters.
    const query = `appid=${appId}&redirect_uri=${encodeURIComponent(returnTo)}&response_type=code&scope=snsapi_base&state=pay`;
    return `${loginUrl}?${query}#wechat_redirect`;
  }

  /** Null: the buyer must log in once more. Throws {@link PaymentRefusedError} if another login would not help. */
  async openidOf(code: string, paymentId: string): Promise<string | null> {
    const { appId, appSecret } = this.settings;
    const query = new URLSearchParams({ appid: appId, secret: appSecret, code, grant_type: 'authorization_code' });
    const { errcode, openid } = await this.request({
      method: 'GET',
      path: `/sns/oauth2/access_token?${query.toString()}`,
    });
    const isSecondLogin = this.repeated.has(paymentId);
    this.repeated.delete(paymentId);
    if (openid !== undefined) return openid;
    if (!isSecondLogin && (spentCodes.has(errcode) || passingErrors.has(errcode))) {
      this.repeated.set(paymentId, true);
      return null;
    }
    const problem = `WeChat does not identify the buyer: ${loginErrorText(errcode)}`;
    // Anybody can send a wrong code, so only a wrong setting is an error of this service.
    this.log[isWrongSetting(errcode) ? 'error' : 'warn']({ errcode, problem }, 'a login at WeChat failed');
    throw passingErrors.has(errcode) ? new ProviderUnavailableError(problem) : new PaymentRefusedError(problem);
  }

  /**
   * Tries the app's secret, and returns WeChat's error code or 0. This call leaves the tokens of the merchant's other programs valid:
   * https://developers.weixin.qq.com/doc/service/api/base/api_getstableaccesstoken.html
   */
  async trySecret(): Promise<number> {
    const { appId, appSecret } = this.settings;
    const { errcode, access_token: token } = await this.request({
      method: 'POST',
      path: '/cgi-bin/stable_token',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ grant_type: 'client_credential', appid: appId, secret: appSecret, force_refresh: false }),
    });
    if (errcode === 0 && token === undefined) throw new ProviderUnavailableError('wechat answered in an unknown form');
    return errcode;
  }

  close(): Promise<void> {
    return this.http.close();
  }

  private async request(call: Omit<HttpCall, 'purpose' | 'endpoint'>): Promise<z.infer<typeof responseSchema>> {
    const { status, text } = await this.http.call({ ...call, purpose: 'open', endpoint: 'login' });
    const response = status === 200 ? responseSchema.safeParse(parseJson(text)).data : undefined;
    if (!response) throw new ProviderUnavailableError(`wechat answered a login with ${status} in an unknown form`);
    return response;
  }
}
