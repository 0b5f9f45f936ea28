import type { GatewayConfig } from '../config.js';
import type { TokenRules } from './jwt-claims.js';

/** The checks of a bearer token's claims. */
export const tokenRules = (config: GatewayConfig): TokenRules => ({
  issuer: config.JWT_ISSUER,
  audience: config.JWT_AUDIENCE,
  type: config.JWT_TYPE,
  rolesClaim: config.JWT_ROLES_CLAIM,
  defaultRole: config.JWT_DEFAULT_ROLE,
  merchantClaim: config.JWT_MERCHANT_CLAIM,
  mailClaim: config.JWT_MAIL_CLAIM,
});
