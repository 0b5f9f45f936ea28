import { loginLinkHash } from '@floodgate/client';
import type { RequestOf } from '@floodgate/contracts';

type LinkRequest = Pick<RequestOf<'send-login-code'>, 'mail' | 'area' | 'saleId' | 'items' | 'pageUrl' | 'returnPage'>;

/**
 * The link of a login mail. Anybody can request a mail for any address, so it leads only to a page from the settings, or to one that
 * the gateway has checked: a page that redirects would pass the secret on.
 * @returns null if the settings name no page, or there is no secret
 */
export function loginLinkOf(
  request: LinkRequest,
  secret: string | undefined,
  gatewayUrl: string | null,
): string | null {
  const { mail, area, saleId, items, pageUrl, returnPage } = request;
  if (secret && area !== 'staff' && returnPage && saleId)
    return `${returnPage}${loginLinkHash({ email: mail, secret }, items)}&sale=${saleId}`;
  const storefront = gatewayUrl && `${gatewayUrl}/${saleId === undefined ? '' : `sale/${saleId}`}`;
  const page = area === 'staff' ? pageUrl : storefront;
  return page && secret ? page + loginLinkHash({ email: mail, secret }, items) : null;
}
