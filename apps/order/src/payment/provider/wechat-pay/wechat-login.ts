import { z } from 'zod';
import { parseJson } from '../parse-json.js';
import { ProviderUnavailableError } from '../payment-provider.js';
import { WalletHttp } from '../wallet/wallet.http.js';

/** The browser inside WeChat can pay only for an identified buyer: https://developers.weixin.qq.com/doc/service/guide/h5/auth.html */
export class WechatLogin {
  private readonly http: WalletHttp;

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

  /** Null: the code was used before, or is older than five minutes. */
  async openidOf(code: string): Promise<string | null> {
    const { appId, appSecret } = this.settings;
    const query = new URLSearchParams({ appid: appId, secret: appSecret, code, grant_type: 'authorization_code' });
    const path = `/sns/oauth2/access_token?${query.toString()}`;
    const { status, text } = await this.http.call({ method: 'GET', path, purpose: 'open', endpoint: 'login' });
    if (status !== 200) throw new ProviderUnavailableError(`wechat answered a login with ${status}`);
    return z.object({ openid: z.string().min(1) }).safeParse(parseJson(text)).data?.openid ?? null;
  }

  close(): Promise<void> {
    return this.http.close();
  }
}
