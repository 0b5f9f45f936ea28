import { loginLinkHash } from '@floodgate/client';
import type { RequestOf } from '@floodgate/contracts';

type LinkRequest = Pick<RequestOf<'send-login-code'>, 'mail' | 'area' | 'saleId' | 'items' | 'pageUrl' | 'returnPage'>;

/**
 * The link of a login mail. Anybody can request a mail for any address, so the requester never chooses the page that it opens: a page that
 * redirects would pass the secret on. The link only names the `returnPage`, on which the storefront offers to continue.
 * @returns null if the settings name no page, or there is no secret
 */
export function loginLinkOf(
  request: LinkRequest,
  secret: string | undefined,
  gatewayUrl: string | null,
): string | null {
  const { mail, area, saleId, items, pageUrl, returnPage } = request;
  const storefront = gatewayUrl && `${gatewayUrl}/${saleId === undefined ? '' : `sale/${saleId}`}`;
  const page = area === 'staff' ? pageUrl : storefront;
  const returnUrl = saleId && returnPage;
  return page && secret ? page + loginLinkHash({ email: mail, secret, ...(returnUrl && { returnUrl }) }, items) : null;
}
