import { accountOfMail } from '@floodgate/contracts';
import type { GatewayConfig } from '../config.js';

/**
 * Whether a login that the storefront offers can lead to this account. An identity provider may know any account, but the email login
 * only opens the one named after the address. A shop's customer who used it would land in a new, empty account.
 */
export const storefrontCanLogIn = (
  accountId: string,
  { LOGIN_ISSUER, MAIL_LOGIN_SECRET }: Partial<Pick<GatewayConfig, 'LOGIN_ISSUER' | 'MAIL_LOGIN_SECRET'>>,
): boolean => LOGIN_ISSUER !== undefined || (MAIL_LOGIN_SECRET !== undefined && accountOfMail(accountId) === accountId);
