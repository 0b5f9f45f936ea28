import type { GatewayConfig } from '../../config.js';

type Hosts = Pick<GatewayConfig, 'CONSOLE_HOST' | 'MERCHANT_HOST' | 'PUBLIC_URL' | 'PORT'>;

/**
 * The console to which the link in a login mail leads. It comes only from the settings, because a stranger can send any `Host` header.
 * Whether there is one does not depend on the person, because the response to a stranger tells whether mails have links.
 * @param needsStaffHost whether the person has a role that counts only at `CONSOLE_HOST`
 */
export function consoleUrlOf(config: Hosts, needsStaffHost: boolean): string | undefined {
  const host = needsStaffHost ? config.CONSOLE_HOST : (config.MERCHANT_HOST ?? config.CONSOLE_HOST);
  const shop = config.PUBLIC_URL === undefined ? undefined : new URL(config.PUBLIC_URL);
  if (host === undefined || host === shop?.hostname) return shop && `${shop.origin}/console/`;
  // Staff reach such a host on their own machine, for example through `kubectl port-forward`.
  const isLocal = /(?:^|\.)localhost$/.test(host);
  return isLocal ? `http://${host}:${config.PORT}/console/` : `https://${host}/console/`;
}
